package org.clusterwright.model.catalog;

/** The cluster's parameter that makes apply ask before it deletes a service or undoes another's change. */
public final class Protection {
	public static final String KEY = "protect";
	/** Scripts of release 1.1.0 delete services with a plain "apply --yes", so commands protect only on request. */
	public static final String OPTION = "--protect";

	private Protection() {
	}

	public static SettingSpec setting() {
		return SettingSpec.of(KEY, ValueType.FLAG,
				"Deleting a service, or undoing another's change, takes more than apply --yes; by default it does not",
				"Clusterwright");
	}

	/** What a command says of the design that it has written. */
	public static String note(boolean isProtected) {
		return (isProtected ? "the design has 'protect yes', so" : "add " + OPTION + " so that")
				+ " apply asks before it deletes a service or undoes another's change";
	}
}
