delete from lti_codes
