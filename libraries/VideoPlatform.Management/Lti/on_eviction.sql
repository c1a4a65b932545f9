delete from lti_identities where user_id = $1
