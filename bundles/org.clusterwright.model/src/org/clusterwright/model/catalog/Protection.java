package org.clusterwright.model.catalog;

/** The cluster's parameter that makes apply ask before it deletes a service or undoes another's change. */
public final class Protection {
	public static final String KEY = "protect";

	private Protection() {
	}

	public static SettingSpec setting() {
		return SettingSpec.of(KEY, ValueType.FLAG,
				"Deleting a service, or undoing another's change, takes more than apply --yes", "Clusterwright")
				.orElse("yes");
	}
}
