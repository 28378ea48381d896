package org.clusterwright.core.imports;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.concurrent.FutureTask;
import java.util.stream.Stream;

import org.clusterwright.core.imports.ClusterFinder.Visit;
import org.clusterwright.dsl.ide.ClusterLanguage;
import org.clusterwright.dsl.ide.ParsedDesign;
import org.clusterwright.formats.hosts.SshRoute;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.model.catalog.SshHop;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.stack.Stacks;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.SshHost;

/**
 * A running cluster that was found from one address, with the connections to its nodes. Nothing is written on the
 * nodes or here. The calls wait for the nodes, and end early when the thread is interrupted.
 */
public final class ConnectedCluster implements Closeable {
	/** How much of the nodes is read. */
	public enum Depth {
		/** The cluster's configuration, DRBD and the network: enough to watch it and to operate it. */
		CLUSTER,
		/** All that an import reads. */
		EVERYTHING
	}

	/** Told on any thread. */
	public interface Listener {
		Listener NOBODY = new Listener() {
		};

		/** What is being waited for. */
		default void step(String text) {
			// Only a window has a place for it.
		}

		/** A machine has accepted the login. It may yet turn out to be none of the cluster's. */
		default void reached(HostLink link) {
			// Only slow questions are worth asking that early.
		}

		/** A node has been read, or cannot be; its link can be used from now on. */
		default void found(FoundMember member) {
			// Most callers wait for all of them.
		}
	}

	private final AddressLogin login;
	private final ClusterFinder finder;
	private final FutureTask<List<Visit>> visits;

	/** Returns at once, so that the caller can load the language meanwhile. */
	public ConnectedCluster(AddressLogin login, Depth depth, Listener listener) {
		this.login = login;
		finder = new ClusterFinder(login, depth == Depth.EVERYTHING, listener);
		visits = ClusterFinder.start(finder::find);
	}

	/** In the cluster's order; none if the host has no cluster. */
	public List<FoundMember> members() throws IOException {
		return ClusterFinder.await(visits).stream().map(Visit::member).toList();
	}

	/** The files of all nodes that have answered; of a host without a cluster, its own. */
	public List<FoundFile> files() throws IOException {
		List<Visit> all = ClusterFinder.await(visits);
		List<FoundFile> files = new ArrayList<>(all.isEmpty() ? finder.first().files() : List.of());
		for (Visit visit : all) {
			List<FoundFile> own = visit.machine().map(ReadMachine::files).orElse(List.of());
			files.addAll(own);
			List<SshHop> route = login.routeToKeep(visit.member());
			if (!own.isEmpty() && !route.isEmpty()) {
				files.add(SshRoute.file(own.getFirst(), route));
			}
		}
		return files;
	}

	private Stream<ReadMachine> machines() throws IOException {
		return ClusterFinder.await(visits).stream().flatMap(visit -> visit.machine().stream());
	}

	/** Why no node has told the cluster's resources, and what to do; empty if one has. */
	public Optional<String> whyNoResources() throws IOException {
		if (machines().anyMatch(ReadMachine::hasResources)) {
			return Optional.empty();
		}
		return Optional.of(finder.first().isRoot() ? "no node that answers has a CIB, so the resources are unknown. "
				+ "Start Pacemaker on one" : denied("the cluster's resources"));
	}

	private String denied(String what) throws IOException {
		SshHost host = login.host();
		return host.user() + " may not read " + what + " on " + host.name() + ". Log in as root, or as a user who may "
				+ "use sudo, and give its password if it wants one";
	}

	/**
	 * The cluster as an import would describe it, not checked yet.
	 *
	 * @throws IOException if the host does not answer or has no cluster
	 */
	public ParsedDesign design(ClusterLanguage language) throws IOException {
		if (members().isEmpty()) {
			throw new IOException(finder.first().hidesMembers() ? denied("the cluster's configuration")
					: login.host().name() + " has no cluster: no corosync.conf, CIB or cluster.conf there lists any "
							+ "nodes. Connect to a node of the cluster");
		}
		try {
			return new DesignImport(language).design(files());
		} catch (ImportRefused e) {
			throw new IOException("the cluster at " + login.host().name() + " cannot be read: " + e.getMessage(), e);
		}
	}

	/** The members by the names that {@link #design} has given them, in its order. */
	public SequencedMap<String, FoundMember> nodes(EffectiveCluster cluster) throws IOException {
		List<Visit> left = new ArrayList<>(ClusterFinder.await(visits));
		SequencedMap<String, FoundMember> nodes = new LinkedHashMap<>();
		for (EffectiveNode node : cluster.nodes()) {
			left.stream().filter(visit -> visit.listed().isCalled(node.hostName().value())).findFirst()
					.or(() -> left.stream().filter(visit -> visit.listed().isCalled(node.name().value())).findFirst())
					.or(() -> Stacks.corosyncAddress(cluster, node).flatMap(address -> left.stream()
							.filter(visit -> visit.listed().isCalled(address)).findFirst()))
					.ifPresent(visit -> {
						left.remove(visit);
						nodes.put(node.name().value(), visit.member());
					});
		}
		return nodes;
	}

	@Override
	public void close() {
		finder.close();
	}
}
