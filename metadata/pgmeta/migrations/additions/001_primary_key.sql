
drop index {schema}.metadata_changes_revision;
alter table {schema}.metadata_changes add primary key (revision, key);
