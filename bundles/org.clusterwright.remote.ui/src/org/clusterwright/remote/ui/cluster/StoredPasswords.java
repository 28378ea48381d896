package org.clusterwright.remote.ui.cluster;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import org.clusterwright.remote.SecretRequest;
import org.clusterwright.status.live.Place;
import org.eclipse.core.runtime.ILog;
import org.eclipse.equinox.security.storage.ISecurePreferences;
import org.eclipse.equinox.security.storage.SecurePreferencesFactory;
import org.eclipse.equinox.security.storage.StorageException;

/** Passwords in the secure storage of the platform, behind which is the keyring of the desktop. Those of the two places lie apart. */
final class StoredPasswords {
	private static final String FOLDER = "org.clusterwright";

	private final Place place;

	StoredPasswords(Place place) {
		this.place = place;
	}

	private Optional<ISecurePreferences> node() {
		return Optional.ofNullable(SecurePreferencesFactory.getDefault()).map(s -> s.node(FOLDER).node(place.name()));
	}

	private static String key(SecretRequest asked) {
		return asked.kind() + " " + (asked.kind() == SecretRequest.Kind.PASSWORD ? asked.host().account() : asked.prompt());
	}

	Optional<String> get(SecretRequest asked) {
		try {
			ISecurePreferences node = node().orElse(null);
			return node == null ? Optional.empty() : Optional.ofNullable(node.get(key(asked), null));
		} catch (StorageException e) {
			// Not opened: the user is asked for the password itself.
			ILog.of(getClass()).info("the saved passwords cannot be read: " + e.getMessage());
			return Optional.empty();
		}
	}

	void keep(SecretRequest asked, String secret) {
		try {
			ISecurePreferences node = node().orElse(null);
			if (node != null) {
				node.put(key(asked), secret, true);
				node.flush();
			}
		} catch (StorageException | IOException e) {
			ILog.of(getClass()).warn("a password was not saved", e);
		}
	}

	void forget(SecretRequest asked) {
		node().filter(n -> Optional.ofNullable(n.keys()).stream().flatMap(Arrays::stream).anyMatch(key(asked)::equals)).ifPresent(n -> {
			n.remove(key(asked));
			try {
				n.flush();
			} catch (IOException e) {
				ILog.of(getClass()).warn("a wrong password stays saved", e);
			}
		});
	}
}
