package org.clusterwright.apply.client;

import java.util.Optional;

/**
 * A service whose client check has come to an end.
 *
 * @param dead          the ID of the primitive that has died, if one has
 * @param failsOwnCheck whether a command of the user's fails
 * @param isWorse       whether it has done better on its old node
 */
public record CheckedService(ClientService service, ClientResult result, Optional<String> dead, boolean failsOwnCheck,
		boolean isWorse) {
}
