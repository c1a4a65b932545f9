with unsent as (delete from second_factor_mails where user_id = $1)
delete from second_factors where user_id = $1
