package org.clusterwright.remote;

import java.util.Optional;

/** What only the user can answer while a connection is made. Texts may come from the host: they are to be shown as text. */
public interface SshQuestions {
	/** Says no to everything, for runs without anybody there. */
	SshQuestions NOBODY = new SshQuestions() {
		@Override
		public boolean trusts(SshHost host, String keyType, String fingerprint) {
			return false;
		}

		@Override
		public Optional<String> secret(SecretRequest asked) {
			return Optional.empty();
		}

		@Override
		public void warn(String text) {
			// Nobody is there.
		}
	};

	/** Whether this new key, by its {@code SHA256:...} fingerprint, is the host's. */
	boolean trusts(SshHost host, String keyType, String fingerprint);

	/** Absent to give up. */
	Optional<String> secret(SecretRequest asked);

	void warn(String text);

	/** Who answers a jump host, which must not be sent a password that is meant for the nodes. */
	default SshQuestions forJumpHost() {
		return this;
	}
}
