package org.clusterwright.model.stack.pacemaker;

import java.util.stream.Stream;

import org.clusterwright.model.catalog.StackName;

/** The operating systems that the Pacemaker stack runs on. */
public enum Distribution {
	EL9(StackName.EL9, 9, 13), DEBIAN12(StackName.DEBIAN12, 12, 15), DEBIAN13(StackName.DEBIAN13, 13, 17);

	private final StackName stack;
	private final int release;
	private final int postgresql;

	Distribution(StackName stack, int release, int postgresql) {
		this.stack = stack;
		this.release = release;
		this.postgresql = postgresql;
	}

	/** @throws java.util.NoSuchElementException if the stack does not run Pacemaker */
	public static Distribution of(StackName stack) {
		return Stream.of(values()).filter(d -> d.stack == stack).findFirst().orElseThrow();
	}

	public StackName stack() {
		return stack;
	}

	/** Its name in a sentence. */
	public String title() {
		return choose("EL", "Debian ") + release;
	}

	/** Its major version. */
	int release() {
		return release;
	}

	/** The major version of its Pacemaker. */
	public int pacemaker() {
		return this == DEBIAN13 ? 3 : 2;
	}

	/** The major version of the PostgreSQL that it installs by default. */
	public int postgresql() {
		return postgresql;
	}

	/** Where PostgreSQL's server programs are. */
	public String postgresPrograms() {
		return choose("/usr/bin", "/usr/lib/postgresql/" + postgresql + "/bin");
	}

	/** The data directory of PostgreSQL's default instance. */
	public String postgresData() {
		return choose("/var/lib/pgsql/data", "/var/lib/postgresql/" + postgresql + "/main");
	}

	/** The directory of that instance's postgresql.conf and pg_hba.conf. */
	public String postgresConfiguration() {
		return choose(postgresData(), "/etc/postgresql/" + postgresql + "/main");
	}

	/** The one of two alternatives that applies here. */
	<T> T choose(T el9, T debian) {
		return switch (this) {
			case EL9 -> el9;
			case DEBIAN12, DEBIAN13 -> debian;
		};
	}
}
