delete from rate_buckets where substring(key from '[^ ]*$') = any($2 || $1::text)
