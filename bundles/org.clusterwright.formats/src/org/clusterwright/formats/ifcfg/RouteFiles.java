package org.clusterwright.formats.ifcfg;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.clusterwright.formats.EditableFormat;
import org.clusterwright.formats.NativeChange;
import org.clusterwright.formats.NativeChange.DesignChange;
import org.clusterwright.formats.NativeChange.Reach;
import org.clusterwright.formats.NativeDiff;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.NativePath;
import org.clusterwright.formats.NativeSyntax;
import org.clusterwright.formats.RawFragments;
import org.clusterwright.formats.TracedWriter;
import org.clusterwright.formats.edits.TracedEdits;
import org.clusterwright.formats.imports.DesignDraft;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.InterfaceFormat;
import org.clusterwright.formats.imports.NativeFact;
import org.clusterwright.formats.imports.Probe;
import org.clusterwright.formats.imports.RawLines;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Route;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Insertions;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveInterface;
import org.clusterwright.model.effective.EffectiveNetwork;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Origin;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.values.IpVersion;

/** The route-DEVICE and route6-DEVICE files with the static routes of each network. */
public final class RouteFiles implements EditableFormat, InterfaceFormat {
	private static final String PREFIX = "route-";
	private static final Pattern FILE_NAME = Pattern.compile("(?:route|rule)6?-[\\w.:-]{1,100}");
	private static final Pattern ROUTE = Pattern.compile("(?m)^[ \\t]*+(?:default|[0-9./]{7,18}+)[ \\t]++(?:via|dev)[ \\t]");
	private static final Pattern DEVICE = Pattern.compile("\\sdev\\s++([\\w.-]{1,15})");
	private static final int MOST_ROUTES = 1_000;

	@Override
	public String id() {
		return "routes";
	}

	@Override
	public List<NativeFile> files(EffectiveCluster cluster, List<EffectiveInterface> further) {
		RawFragments raw = new RawFragments(cluster);
		return cluster.nodes().stream().flatMap(node -> networks(cluster, node, further)
				.flatMap(n -> Stream.of(IpVersion.values()).flatMap(v -> print(n, v, raw, node).stream()))).toList();
	}

	private static Stream<EffectiveNetwork> networks(EffectiveCluster cluster, EffectiveNode node, List<EffectiveInterface> further) {
		return Stream.concat(cluster.interfaces().of(node).stream(), further.stream()).flatMap(d -> d.network().stream());
	}

	private static NativePath path(EffectiveNetwork network, IpVersion version) {
		return NativePath.of(Ifcfg.DIRECTORY, (version == IpVersion.V4 ? PREFIX : "route6-") + network.device().value());
	}

	private static Optional<NativeFile> print(EffectiveNetwork network, IpVersion version, RawFragments raw, EffectiveNode node) {
		TracedWriter out = new TracedWriter();
		NativePath path = path(network, version);
		List<Route> routes = Statements.all(network.design(), Route.class).stream()
				.filter(r -> r.getDestination() != null && r.getDestination().version() == version && r.getGateway() != null).toList();
		for (Route route : routes) {
			Origin line = new Origin.Set(route, DesignPackage.Literals.ROUTE__DESTINATION);
			out.put(line, route.getDestination() + " via ").put(new Origin.Set(route, DesignPackage.Literals.ROUTE__GATEWAY), route.getGateway().toString());
			out.put(line, " dev ").put(network.device()).put(line, "\n");
		}
		raw.append(out, path, Optional.of(node));
		return out.length() == 0 ? Optional.empty() : Optional.of(new NativeFile.Whole(path, 0644, NativeSyntax.PLAIN, out.finish(), Optional.of(node)));
	}

	@Override
	public List<NativeChange> changes(EffectiveCluster cluster, EffectiveNode node, NativeFile file, String edited) {
		String device = device(fileName(file.path().text(), ""));
		EffectiveNetwork network = networks(cluster, node, List.of()).filter(n -> n.device().value().equals(device)).findFirst().orElseThrow();
		List<String> order = RouteLine.all(edited, device).stream().map(RouteLine::text).toList();
		return new TracedEdits(this, cluster, node, file, edited).comparing(l -> RouteLine.of(l, device).text()).changes(difference -> {
			Optional<Route> route = difference instanceof NativeDiff.Added added ? RouteLine.of(added.after(), device).statement() : Optional.empty();
			return route.map(r -> List.of(addition(network.design(), r, order))).orElseGet(() -> TracedEdits.keepRaw(difference, node.design(), file.path()));
		});
	}

	private static DesignChange addition(Network network, Route route, List<String> order) {
		return new DesignChange(Reach.HERE, "network " + network.getName() + ": add route " + text(route), () -> Statements.all(network, Route.class).stream()
				.filter(r -> order.indexOf(text(r)) > order.indexOf(text(route))).findFirst()
				.ifPresentOrElse(next -> network.getStatements().add(network.getStatements().indexOf(next), route), () -> Insertions.put(network, route)));
	}

	private static String text(Route route) {
		return route.getDestination() + " via " + route.getGateway();
	}

	@Override
	public boolean wants(String path) {
		return path.startsWith("/etc/") && FILE_NAME.matcher(path.substring(path.lastIndexOf('/') + 1)).matches() && !Ifcfg.BACKUP.matcher(path).matches()
				&& !path.contains("/sysconfig/networking/");
	}

	@Override
	public List<Probe> probes() {
		return List.of(Probe.files(Ifcfg.DIRECTORY + "/route*-*"), Probe.files(Ifcfg.DIRECTORY + "/rule*-*"));
	}

	@Override
	public boolean recognises(FoundFile file) {
		return FILE_NAME.matcher(file.fileName()).matches() && (file.alone() || file.path().startsWith(Ifcfg.DIRECTORY))
				|| ROUTE.matcher(file.text()).find() || RouteLine.VARIABLES.matcher(file.text()).find();
	}

	/** A file that is not named like a route file is named after the device of its routes. */
	private static String fileName(String path, String text) {
		String name = path.substring(path.lastIndexOf('/') + 1);
		return FILE_NAME.matcher(name).matches() ? name : PREFIX + DEVICE.matcher(text).results().findFirst().map(m -> m.group(1)).orElse("unnamed");
	}

	private static String device(String fileName) {
		return fileName.substring(fileName.indexOf('-') + 1);
	}

	@Override
	public List<NativeFact> facts(String path, String text) {
		String name = fileName(path, text);
		return RouteLine.all(text, device(name)).stream().map(r -> new NativeFact(name + " " + r.text(), "", r.offset(), r.length())).toList();
	}

	/** Networks only get their IPv6 subnets when the ifcfg files are finished. */
	@Override
	public void finish(List<FoundFile> files, DesignDraft draft) {
		files.stream().collect(Collectors.groupingBy(f -> fileName(f.path(), f.text()), TreeMap::new, Collectors.toList())).forEach((name, same) -> {
			NativePath path = NativePath.of(Ifcfg.DIRECTORY, name);
			boolean readable = name.startsWith("route") && same.stream().allMatch(f -> isReadable(f, device(name)));
			Optional<Network> network = readable ? network(device(name), same, draft) : Optional.empty();
			network.filter(n -> name.startsWith(PREFIX) || same.getFirst().alone() || draft.effective().networks().of(n).orElseThrow().subnet(IpVersion.V6).isPresent())
					.ifPresentOrElse(n -> read(same, path, n, draft), () -> same.forEach(f -> draft.whole(draft.nodeOf(f), path.text(), f)));
		});
	}

	/** Raw lines follow the generated ones, so they cannot be in the syntax of variables. */
	private static boolean isReadable(FoundFile file, String device) {
		List<RouteLine> routes = RouteLine.all(file.text(), device);
		return routes.size() <= MOST_ROUTES && (!RouteLine.VARIABLES.matcher(file.text()).find() || routes.stream().allMatch(r -> r.statement().isPresent()));
	}

	/** The network of a device, provided that exactly the nodes on it have this route file. */
	private static Optional<Network> network(String device, List<FoundFile> files, DesignDraft draft) {
		Set<Node> owners = files.stream().map(draft::nodeOf).collect(Collectors.toSet());
		if (Statements.all(draft.design(), Network.class).isEmpty() && files.getFirst().alone() && NetworkStatements.isDeviceName(device)) {
			boolean bridge = device.matches("[a-z]*br[0-9]+");
			Network made = NetworkStatements.network(draft.design(), Optional.of(device).filter(d -> !bridge), Optional.of(device).filter(d -> bridge));
			owners.stream().filter(n -> made.getNic() != null).forEach(n -> NetworkStatements.nic(n, device));
			return Optional.of(made);
		}
		EffectiveCluster cluster = draft.effective();
		List<EffectiveInterface> further = cluster.interfaces().unattached();
		return cluster.networks().all().stream().filter(n -> n.device().value().equals(device)).findFirst()
				.filter(n -> cluster.nodes().stream().allMatch(node -> networks(cluster, node, further).anyMatch(n::equals) == owners.contains(node.design())))
				.map(EffectiveNetwork::design);
	}

	private static void read(List<FoundFile> files, NativePath path, Network network, DesignDraft draft) {
		String device = device(fileName(path.text(), ""));
		// A route without a gateway may be what makes later gateways reachable, so those must stay behind it.
		List<RouteLine> shared = new ArrayList<>(RouteLine.all(files.getFirst().text(), device).stream().takeWhile(r -> r.text().contains(" via "))
				.filter(r -> r.statement().filter(s -> s.getGateway().isIpv6() != path.text().contains("/" + PREFIX)).isPresent()).toList());
		for (FoundFile file : files) {
			Set<String> own = RouteLine.all(file.text(), device).stream().map(RouteLine::text).collect(Collectors.toSet());
			shared.removeIf(r -> !own.contains(r.text()));
		}
		shared.forEach(r -> Insertions.put(network, r.statement().orElseThrow()));
		Set<String> taken = shared.stream().map(RouteLine::text).collect(Collectors.toSet());
		RawLines raw = new RawLines(draft, path, files);
		for (FoundFile file : files) {
			boolean numbered = RouteLine.VARIABLES.matcher(file.text()).find();
			RouteLine.all(file.text(), device).stream().filter(r -> !taken.contains(r.text()))
					.forEach(r -> raw.add(file, numbered ? r.text() + " dev " + device : file.text().substring(r.offset(), r.offset() + r.length())));
		}
		raw.keepAtNodes();
		Statement commented = Statements.first(network, Route.class).map(Statement.class::cast).orElse(network);
		draft.comment(commented, files.stream().flatMap(f -> ShellVariables.of(f.text()).comments().stream()).distinct().toList());
	}
}
