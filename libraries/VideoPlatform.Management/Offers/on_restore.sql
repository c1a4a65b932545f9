delete from offers
