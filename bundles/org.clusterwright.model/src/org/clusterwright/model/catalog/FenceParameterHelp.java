package org.clusterwright.model.catalog;

import static java.util.Map.entry;

import java.util.Map;
import java.util.Optional;

/** What the parameters that most fence agents share are for, under their old and new names. */
final class FenceParameterHelp {
	private static final Map<String, String> TEXTS = Map.ofEntries(
			entry("ip ipaddr", "The address or host name of the device"),
			entry("ipport", "The TCP or UDP port of the device"),
			entry("username login", "The user to log in as"),
			entry("password passwd", "The user's password"),
			entry("password_script passwd_script", "A program on each node that prints the password"),
			entry("plug port", "The outlet or machine to fence"),
			entry("privlvl", "The IPMI privilege level to log in with; operator is enough to control power"),
			entry("lanplus", "Use IPMI 2.0, which most BMCs require"),
			entry("cipher", "The IPMI cipher suite, usually 3 or 17"),
			entry("community", "The SNMP community"),
			entry("snmp_version", "The SNMP version"),
			entry("identity_file", "The private key for SSH"),
			entry("ssl_insecure", "Use TLS without verifying the certificate"),
			entry("delay", "How long to wait before fencing"),
			entry("login_timeout", "How long to wait for the prompt after logging in"),
			entry("shell_timeout", "How long to wait for the prompt after a command"),
			entry("power_timeout", "How long to wait for the power state to change"),
			entry("power_wait", "How long to pause after switching the power"),
			entry("retry_on", "How often to try to power on"));

	private FenceParameterHelp() {
	}

	static Optional<String> of(String parameter) {
		return TEXTS.entrySet().stream().filter(e -> (" " + e.getKey() + " ").contains(" " + parameter + " ")).map(Map.Entry::getValue).findFirst();
	}
}
