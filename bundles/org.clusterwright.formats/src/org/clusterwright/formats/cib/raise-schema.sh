# shellcheck shell=sh
# A cluster that was updated in place has kept its old schema. Within a major version, a newer one only adds to that,
# so nothing restarts. Pacemaker refuses one that it does not have.
schema_is_before() { # a schema such as pacemaker-3.7
	own_schema=$(cibadmin --query --xpath /cib --no-children | sed -n 's/.* validate-with="\([^"]*\)".*/\1/p')
	[ "${own_schema%.*}" = "${1%.*}" ] && [ "${own_schema##*.}" -lt "${1##*.}" ]
}
# The element is not spelled out, or import would take a script with this function for a CIB.
raise_schema() { cibadmin --modify --xml-text "$(printf '<%s validate-with="%s"/>' cib "$1")"; }
