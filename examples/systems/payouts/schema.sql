create table payouts (id int primary key, is_done boolean not null default false);
create table transfers (payout int not null);
