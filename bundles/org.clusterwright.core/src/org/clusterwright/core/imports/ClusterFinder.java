package org.clusterwright.core.imports;

import java.io.Closeable;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;

import org.clusterwright.core.imports.ReadMachine.Listed;
import org.clusterwright.model.text.WordList;
import org.clusterwright.remote.HostLink;
import org.clusterwright.remote.LinkState;
import org.clusterwright.remote.SshConnection;
import org.clusterwright.remote.SshHost;
import org.clusterwright.remote.SshQuestions;

/** Logs in to one node, learns the other members from it, and reads them all at once. It writes nothing there. */
final class ClusterFinder implements Closeable {
	/** @param machine empty if nothing of it belongs in the design */
	record Visit(Listed listed, FoundMember member, Optional<ReadMachine> machine) {
	}

	private final AddressLogin login;
	private final boolean isWhole;
	private final ConnectedCluster.Listener listener;
	private final List<HostLink> links = new ArrayList<>();
	private boolean isClosed;
	private ReadMachine first;
	private List<Listed> members;

	ClusterFinder(AddressLogin login, boolean isWhole, ConnectedCluster.Listener listener) {
		this.login = login;
		this.isWhole = isWhole;
		this.listener = listener;
	}

	/** The machine at the address, after {@link #find}. */
	ReadMachine first() {
		return first;
	}

	/** The members in the cluster's order; none if the machine has no cluster. */
	List<Visit> find() throws IOException {
		SshHost host = login.host();
		listener.step("Logging in to " + host);
		HostLink link = kept(login.link(host));
		first = read(login.address(), link);
		members = first.members();
		Optional<Listed> self = first.among(members);
		listener.step("Reading " + WordList.of(members.stream().map(Listed::name).toList()));
		List<FutureTask<Visit>> tasks = members.stream().map(listed -> start(() -> {
			Visit visit = self.equals(Optional.of(listed)) ? new Visit(listed,
					new FoundMember(listed.name(), host, link, Optional.empty()), Optional.of(first))
					: visit(listed, link);
			listener.found(visit.member());
			return visit;
		})).toList();
		List<Visit> visits = new ArrayList<>();
		for (FutureTask<Visit> task : tasks) {
			visits.add(await(task));
		}
		// A machine that cannot tell which member it is has been read once more under its name in the cluster.
		if (self.isEmpty() && !members.isEmpty() && visits.stream().flatMap(visit -> visit.machine().stream())
				.noneMatch(machine -> machine.uname().equals(first.uname()))) {
			throw new IOException(host.name() + " has the configuration of the cluster"
					+ first.clusterName().map(name -> " " + name).orElse("") + ", but is none of its nodes ("
					+ WordList.of(members.stream().map(Listed::name).toList()) + "). Connect to one of those");
		}
		return visits;
	}

	private Visit visit(Listed listed, HostLink toFirst) throws IOException {
		List<SshHost> routes;
		try {
			routes = login.routes(listed, first.addressesOf(listed), toFirst);
		} catch (IOException e) {
			return refused(listed, login.host(), e.getMessage());
		}
		Visit best = null;
		for (SshHost host : routes) {
			long start = System.nanoTime();
			Visit visit = attempt(listed, host);
			// That something has answered and refused says more than silence elsewhere.
			boolean isBetter = best == null || visit.member().failure().isEmpty() || !isRefused(best);
			if (best != null) {
				(isBetter ? best : visit).member().link().close();
			}
			best = isBetter ? visit : best;
			// A node that the first one cannot reach either is down, and is not waited for at each of its addresses.
			boolean isDown = !host.via().isEmpty() && host.via().getLast().equals(login.host())
					&& System.nanoTime() - start >= host.timeout().toNanos();
			if (visit.member().failure().isEmpty() || isDown) {
				break;
			}
		}
		return best;
	}

	private static boolean isRefused(Visit visit) {
		return visit.member().link().state() instanceof LinkState.Failed;
	}

	private Visit attempt(Listed listed, SshHost host) throws IOException {
		HostLink link = kept(login.link(host));
		ReadMachine machine;
		try {
			machine = read("ssh://" + listed.name(), link);
		} catch (IOException e) {
			return new Visit(listed, new FoundMember(listed.name(), host, link, Optional.of(e.getMessage())),
					Optional.empty());
		}
		boolean hasCluster = !machine.members().isEmpty();
		Optional<Listed> is = machine.among(members);
		Optional<String> wrong = hasCluster && !machine.clusterName().equals(first.clusterName())
				? Optional.of("belongs to " + machine.clusterName().map(name -> "the cluster " + name)
						.orElse("another cluster") + first.clusterName().map(name -> ", not to " + name).orElse(""))
				: is.isPresent() ? is.filter(other -> !other.equals(listed)).map(other -> "is " + other.name())
				: Optional.of("is " + machine.uname() + ", which has no cluster").filter(_ -> !hasCluster);
		if (wrong.isPresent()) {
			link.close();
			return refused(listed, host, "the machine at " + host + " " + wrong.get() + ". Give " + listed.name()
					+ " the right HostName in your SSH configuration"
					+ (is.filter(listed::equals).isPresent() ? ", or correct the cluster's name in its files" : ""));
		}
		return new Visit(listed, new FoundMember(listed.name(), host, link, Optional.empty()),
				Optional.of(machine).filter(_ -> hasCluster));
	}

	/** Its link leads nowhere, so that no command reaches the wrong machine. */
	private Visit refused(Listed listed, SshHost host, String why) throws IOException {
		HostLink link = kept(new HostLink(() -> {
			throw new IOException(why);
		}, SshQuestions.NOBODY));
		try {
			link.connection();
		} catch (IOException e) {
			return new Visit(listed, new FoundMember(listed.name(), host, link, Optional.of(why)), Optional.empty());
		}
		throw new IllegalStateException("a link without a host has connected");
	}

	private ReadMachine read(String source, HostLink link) throws IOException {
		SshConnection connection = link.connection();
		listener.reached(link);
		return SshSource.machine(source, connection, isWhole);
	}

	private synchronized HostLink kept(HostLink link) throws IOException {
		if (isClosed) {
			throw new InterruptedIOException("cancelled");
		}
		links.add(link);
		// Here, so that none begins after close.
		link.connect();
		return link;
	}

	static <T> FutureTask<T> start(Callable<T> work) {
		FutureTask<T> task = new FutureTask<>(work);
		Thread.ofPlatform().daemon().name("find the nodes").start(task);
		return task;
	}

	static <T> T await(FutureTask<T> task) throws IOException {
		try {
			return task.get();
		} catch (ExecutionException e) {
			if (e.getCause() instanceof IOException failure) {
				throw failure;
			}
			throw new IllegalStateException(e.getCause());
		} catch (InterruptedException e) {
			Thread.currentThread().interrupt();
			throw new InterruptedIOException("cancelled");
		}
	}

	@Override
	public synchronized void close() {
		isClosed = true;
		links.forEach(HostLink::close);
	}
}
