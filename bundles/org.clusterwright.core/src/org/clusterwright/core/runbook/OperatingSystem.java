package org.clusterwright.core.runbook;

import java.util.List;
import java.util.Optional;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.model.effective.EffectiveMount;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.values.IpVersion;

/** How the shared chapters do things on one distribution. Sentences are {@code RichText} markup. */
public interface OperatingSystem {
	/** Where the bundle puts firewall rules, and the commands that load and list them. */
	record FirewallRules(String place, String load) {
	}

	/** The kernel's messages about a bond's link, as formats that take the bond and the NIC. */
	record BondMessages(String down, String active, String up) {
	}

	String title();

	/** The command that starts, stops or reloads a service. */
	String service(String name, String action);

	String followLog();

	/** A sentence on how the NICs get their names. */
	String nicNames();

	String enableMultipath();

	/** Writes the steps that put the bundle's network settings into effect. */
	void restartNetwork(RunbookCluster site, DocumentBuilder out);

	/** Empty for IPv6 where one set of rules covers both versions. */
	Optional<FirewallRules> firewall(IpVersion version);

	/** A sentence about what the bundle's firewall opens beyond the design's ports. */
	default Optional<String> alsoOpens() {
		return Optional.empty();
	}

	/** Whether the bundle's firewall lets in SSH from anywhere. */
	default boolean opensSshToAll() {
		return false;
	}

	/** Writes how to let guests use a new file system, where a security policy would stop them. */
	default void labelForGuests(RunbookCluster site, DocumentBuilder out, EffectiveMount mount) {
		// nothing to do by default
	}

	default boolean hasSelinux() {
		return true;
	}

	BondMessages bondMessages();

	/** The commands that give a filled file system its security labels; the argument is a shell word. */
	default List<String> relabel(String mountPoint) {
		return List.of();
	}

	/** PostgreSQL's default data directory. */
	String postgresData();

	/** The commands that create an empty PostgreSQL database; both arguments are shell words. */
	List<String> initPostgres(String data, String mountPoint);

	/** Writes what these nodes need before the agent can run PostgreSQL with streaming replication. */
	default void preparePostgresReplication(RunbookCluster site, DocumentBuilder out, List<EffectiveNode> nodes) {
		// nothing to do by default
	}

	/** The commands that prepare the directory for an NFS server's lock state, given as a shell word. */
	default List<String> prepareNfsState(String directory) {
		return List.of();
	}
}
