# The environment of the operator, who comes by Session Manager and becomes root: the database and
# the nodes for `punchclock` and `cockroach`.
if [ "$(id -u)" = 0 ]; then
	certs=/etc/cockroach/certs
	export PATH="$PATH:/usr/local/bin:/opt/cockroach"
	export COCKROACH_CERTS_DIR=$certs COCKROACH_HOST=${address}:26257
	at="${address}:26257/clock?sslmode=verify-full&sslrootcert=$certs/ca.crt"
	export OPERATOR="postgres://punchclock_operator@$at&sslcert=$certs/client.punchclock_operator.crt"
	OPERATOR="$OPERATOR&sslkey=$certs/client.punchclock_operator.key"
	export MIGRATOR="postgres://punchclock_migrator@$at&sslcert=$certs/client.punchclock_migrator.crt"
	MIGRATOR="$MIGRATOR&sslkey=$certs/client.punchclock_migrator.key"
	export ADMIN="postgres://root@$at&sslcert=$certs/client.root.crt"
	ADMIN="$ADMIN&sslkey=$certs/client.root.key"
	# This role cannot change or delete a punch. A command that needs more must name another URL.
	export PUNCHCLOCK_DATABASE_URL="$OPERATOR"
	export PUNCHCLOCK_OPS_URL=https://${operations}:9090 PUNCHCLOCK_OPS_CA_FILE=/etc/punchclock/ca.crt PUNCHCLOCK_OPS_DEPLOYMENT=${deployment}
	unset certs at
fi
