package org.clusterwright.model.stack.pacemaker;

import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.cib.AgentCatalog;
import org.clusterwright.model.effective.AgentNeeds;
import org.clusterwright.model.effective.DrbdDialect;

/**
 * The operating systems that the Pacemaker stack runs on, each described by its parts. docs/develop/extending.md says
 * how to add one.
 */
public enum Distribution {
	// Stack, vendor, release, Pacemaker, PostgreSQL, default DRBD, traits.
	EL9(StackName.EL9, Vendor.EL, "9", "2.1.6", 13, DrbdDialect.V9, Trait.ADDRESS_CHECKS_LINK),
	DEBIAN12(StackName.DEBIAN12, Vendor.DEBIAN, "12", "2.1.5", 15, DrbdDialect.V8_4, Trait.PGSQL_SCORE_BUG,
			Trait.OLD_OSINFO,
			Trait.PORTBLOCK_BUG, Trait.EXPORTFS_NEEDS_FSID),
	DEBIAN13(StackName.DEBIAN13, Vendor.DEBIAN, "13", "3.0.0", 17, DrbdDialect.V8_4, Trait.OLD_FENCE_PEER_HANDLER,
			Trait.IGNORES_SYSCTL_CONF, Trait.RECOMMENDS_ALL_FENCE_AGENTS, Trait.APT_USES_SQV),
	EL10(StackName.EL10, Vendor.EL, "10", "3.0.0", 16, DrbdDialect.V9, Trait.NO_LOCK_MANAGER, Trait.CONFINED_KERNEL,
			Trait.EXTRA_DRBD_POLICY, Trait.NEW_FENCING_NAMES, Trait.ADDRESS_CHECKS_LINK),
	UBUNTU2404(StackName.UBUNTU2404, Vendor.UBUNTU, "24.04", "2.1.6", 16, DrbdDialect.V8_4, Trait.SPLIT_KERNEL_MODULES,
			Trait.RESTARTS_AFTER_UPDATES, Trait.PORTBLOCK_BUG),
	/** Its design states the version of Pacemaker; this one is the default. */
	OTHER(StackName.OTHER, Vendor.OTHER, "", "2.1", 13, DrbdDialect.V8_4);

	private final StackName stack;
	private final Vendor vendor;
	private final String release;
	private final String pacemaker;
	private final int postgresql;
	private final DrbdDialect drbd;
	private final List<Trait> traits;

	Distribution(StackName stack, Vendor vendor, String release, String pacemaker, int postgresql, DrbdDialect drbd,
			Trait... traits) {
		this.stack = stack;
		this.vendor = vendor;
		this.release = release;
		this.pacemaker = pacemaker;
		this.postgresql = postgresql;
		this.drbd = drbd;
		this.traits = List.of(traits);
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
		return vendor.title(release);
	}

	public Vendor vendor() {
		return vendor;
	}

	public PackageFamily family() {
		return vendor.family();
	}

	public NetworkSystem network() {
		return vendor.network();
	}

	public boolean has(Trait trait) {
		return traits.contains(trait);
	}

	/** The parameters that its version of an agent requires. The catalog has those that every version does. */
	public List<String> requiredParameters(String agent) {
		boolean fsid = has(Trait.EXPORTFS_NEEDS_FSID) && agent.equals("ocf:heartbeat:exportfs");
		return Stream.concat(AgentCatalog.of(agent).stream().flatMap(known -> known.required().stream()),
				fsid ? Stream.of("fsid") : Stream.empty()).toList();
	}

	/** The packages with the programs that an agent runs, as far as its own package does not depend on them. */
	public List<String> packagesFor(String agent) {
		return !agent.matches("(ocf:heartbeat|ocf:pacemaker|systemd):.*") ? List.of()
				: Stream.of(choose("el", "debian"), stack.toString()).flatMap(key -> AgentNeeds.facts(agent, key).stream()).toList();
	}

	/** As VERSION_ID in its os-release, without the minor releases of EL. */
	public String release() {
		return release;
	}

	/** The version of DRBD of a design that names none. */
	DrbdDialect drbd() {
		return drbd;
	}

	/** The version of its Pacemaker, such as 2.1.5. Minor releases of EL may have later ones. */
	public String pacemakerVersion() {
		return pacemaker;
	}

	/** The major version of its Pacemaker. */
	public int pacemaker() {
		return Integer.parseInt(pacemaker.substring(0, pacemaker.indexOf('.')));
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

	/** The one of two alternatives that applies to its package family. */
	<T> T choose(T el, T debian) {
		return switch (family()) {
			case EL -> el;
			case DEBIAN -> debian;
		};
	}
}
