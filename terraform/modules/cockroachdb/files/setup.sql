-- Settings of the cluster, applied whenever the setup runs. Each line may run again.
SET CLUSTER SETTING cluster.organization = '${organisation}';
-- The free licence requires reports of use. Other licences switch them off.
SET CLUSTER SETTING diagnostics.reporting.enabled = ${telemetry};
-- Servers of a new version can go back to the old one until a person finishes the upgrade.
SET CLUSTER SETTING cluster.auto_upgrade.enabled = false;
-- Logins and all statements of administrators go into the logs, which the machines cannot delete.
SET CLUSTER SETTING server.auth_log.sql_sessions.enabled = true;
SET CLUSTER SETTING sql.log.admin_audit.enabled = true;
