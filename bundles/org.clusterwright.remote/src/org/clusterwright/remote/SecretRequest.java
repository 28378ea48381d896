package org.clusterwright.remote;

/**
 * What a login asks the user for.
 *
 * @param prompt for people; it may come from the host: to be shown as text
 * @param again  the last answer was wrong
 */
public record SecretRequest(SshHost host, Kind kind, String prompt, boolean again) {
	/** The same for all nodes, so that one answer serves them all. */
	public static SecretRequest forSudo(SshHost host, boolean again) {
		return new SecretRequest(host, Kind.SUDO, "Password of " + host.user() + " for sudo on the nodes", again);
	}

	public enum Kind {
		/** The user's password on the host. */
		PASSWORD,
		/** Of a private key on this machine. */
		PASSPHRASE,
		/** What else the host wants to know, as a code that is good once. */
		OTHER,
		/** The user's password for sudo, after the login. */
		SUDO
	}
}
