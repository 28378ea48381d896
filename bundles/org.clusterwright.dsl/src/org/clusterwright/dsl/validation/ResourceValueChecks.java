package org.clusterwright.dsl.validation;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

import org.clusterwright.model.catalog.MountOptions;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage.Literals;
import org.clusterwright.model.effective.AddressOwners;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Secrets;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.secrets.PasswordFinder;
import org.clusterwright.model.secrets.StandIns;
import org.clusterwright.model.values.Address;
import org.clusterwright.model.values.Spelling;
import org.eclipse.xtext.validation.Check;

/** Values of resources that only the node's own programs would refuse, when the service starts there: addresses, file systems, mount options, NFS clients. */
public class ResourceValueChecks extends DslChecks {
	private static final List<String> MOUNTS = List.of("fs", "clusterfs", "netfs");
	private static final String OCTET = "(25[0-5]|2[0-4][0-9]|1[0-9]{2}|[1-9]?[0-9])";
	private static final String IPV4 = OCTET + "(\\." + OCTET + "){3}";
	private static final String MASK = "([12]?[0-9]|3[0-2]|((255\\.){3}(255|254|252|248|240|224|192|128|0)|(255\\.){2}(254|252|248|240|224|192|128|0)\\.0|255\\.(254|252|248|240|224|192|128|0)\\.0\\.0"
			+ "|(254|252|248|240|224|192|128|0)\\.0\\.0\\.0))";
	private static final String IPV6 = "[0-9A-Fa-f:]*:[0-9A-Fa-f:.]*(/[0-9]{1,3})?";
	private static final String NAME = "[A-Za-z0-9_]([A-Za-z0-9_-]*[A-Za-z0-9_])?";
	private static final Pattern HOST = Pattern.compile(IPV4 + "|" + IPV6 + "|(?![0-9.]+$)" + NAME + "(\\." + NAME + "){0,126}\\.?");
	/** exports(5): a host, a network, a netgroup, or names with wildcards. */
	private static final Pattern CLIENT = Pattern.compile(HOST.pattern() + "|" + IPV4 + "/" + MASK + "|@[A-Za-z0-9_.-]+|(?=.*[*?\\[])[A-Za-z0-9_.*?\\[\\]-]+");

	@Check
	public void valuesArePossible(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (EffectiveResource resource : effective.services().defined()) {
			if (resource.type().equals("ip") && !isFloatingAddress(resource.name().value())) {
				reportValue(Code.BAD_VALUE, Severity.ERROR, resource.name(), resource.design(), Arg.of("parameter", "ip"), "'" + resource.name().value() + "' is not an address like 10.1.0.5, 10.1.0.5/24 or 2001:db8::5/64");
			}
			if (MOUNTS.contains(resource.type())) {
				// Those of a volume are checked there.
				resource.parameter("options").filter(o -> o.value().isSet()).ifPresent(o -> options(resource, o, fileSystem(effective, resource)));
			}
			if (resource.type().equals("nfsclient")) {
				resource.parameter("options").ifPresent(o -> options(resource, o, MountOptions.EXPORTS));
				resource.parameter("target").filter(t -> !CLIENT.matcher(t.value().value()).matches())
						.ifPresent(t -> at(Code.NFS_CLIENT, resource, t, t.value().value(), "host, network like 10.1.0.0/24 or @netgroup"));
			}
			if (resource.type().equals("netfs")) {
				resource.parameter("host").filter(h -> !HOST.matcher(h.value().value()).matches()).ifPresent(h -> at(Code.NFS_CLIENT, resource, h, h.value().value(), "host"));
			}
		}
	}

	private static String fileSystem(EffectiveCluster cluster, EffectiveResource resource) {
		return resource.parameter("fstype").map(t -> t.value().value())
				.or(() -> resource.parameter("device").flatMap(d -> cluster.volumes().at(d.value().value())).flatMap(EffectiveVolume::fileSystem).map(f -> f.value()))
				.orElse(switch (resource.type()) {
					case "clusterfs" -> "gfs2";
					case "netfs" -> "nfs";
					default -> "";
				});
	}

	private void options(EffectiveResource resource, Parameter options, String fileSystem) {
		Stack stack = effective(resource.design()).stack();
		Optional.of(StandIns.asWritten(options.value().value())).filter(o -> !o.isEmpty() && !o.startsWith(Secrets.MARK))
				.flatMap(o -> stack.catalog().mountOptions().unknown(fileSystem, o)).ifPresent(o -> at(Code.MOUNT_OPTION, resource, options, mountOption(stack, fileSystem, o)));
	}

	/** The arguments of {@link Code#MOUNT_OPTION}. */
	static Object[] mountOption(Stack stack, String fileSystem, String option) {
		String where = fileSystem.equals(MountOptions.EXPORTS) ? "an NFS export in " + stack.programs().services() : fileSystem.isEmpty() ? "mount" : "mount for " + fileSystem;
		String shown = PasswordFinder.maskedCommand(option).replaceAll("[\\x00-\\x1f\\x7f]", "?");
		String hint = option.matches(".*[; ].*") ? "; separate options with commas, without spaces"
				: Spelling.nearest(option, stack.catalog().mountOptions().names(fileSystem), 1).stream().findFirst().map(n -> "; did you mean " + n + "?").orElse("");
		return new Object[] {shown, where, hint};
	}

	private void at(Code code, EffectiveResource resource, Parameter parameter, Object... args) {
		reportValue(code, code.severity(), parameter.value(), resource.design(), args);
	}

	/** What a client was told to be written must be there after a failover. */
	@Check
	public void exportsKeepWhatIsWritten(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Set<Parameter> reported = new HashSet<>();
		for (EffectiveService service : effective.services().all().stream().filter(s -> s.nodes().size() > 1).toList()) {
			service.all().stream().filter(r -> r.type().equals("nfsclient") || r.type().equals("exportfs")).map(effective.services()::definition).flatMap(r -> r.parameter("options").stream())
					.filter(o -> List.of(o.value().value().split(",")).contains("async") && reported.add(o))
					.forEach(o -> reportValue(Code.NFS_ASYNC, Severity.ERROR, o.value(), service.design(), "'" + service.name().value() + "'"));
		}
	}

	/** Red Hat supports NFS on GFS2 only if the NFS server is the only user of the file system. */
	@Check
	public void exportedGfs2HasNoOtherUser(Cluster cluster) {
		List<EffectiveService> services = effective(cluster).services().all();
		for (EffectiveService service : services) {
			for (EffectiveResource fs : service.all()) {
				if (fs.type().equals("clusterfs") && fs.tree().anyMatch(r -> r.type().equals("nfsclient") || r.type().equals("exportfs"))) {
					services.stream().filter(s -> s.design() != service.design() && s.all().stream().anyMatch(r -> r.text().equals(fs.text()))).findFirst()
							.ifPresent(s -> report(Code.GFS2_EXPORTED_AND_USED, fs.design(), Literals.NAMED__NAME, fs.name().value(), s.name().value()));
				}
			}
		}
	}

	/** A program can listen only where its service brings the address, or where it always is. */
	@Check
	public void programsListenAtHome(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		Map<EffectiveResource, Address> floating = effective.services().floatingAddresses();
		Set<Parameter> reported = new HashSet<>();
		for (EffectiveService service : effective.services().all()) {
			List<EffectiveResource> own = service.all().stream().filter(r -> r.type().equals("ip")).toList();
			for (EffectiveResource resource : service.all()) {
				Optional<Parameter> written = effective.services().definition(resource).parameter("listen-address");
				Optional<Address> address = written.map(w -> w.value().value()).flatMap(w -> AddressOwners.address(w).or(() -> effective.addressOwners().of(w).map(AddressOwners.Owner::address)))
						.filter(a -> !a.toString().matches("0\\.0\\.0\\.0|127\\..*"));
				if (address.isEmpty() || floating.entrySet().stream().anyMatch(f -> f.getValue().equals(address.get()) && own.stream().anyMatch(o -> o.text().equals(f.getKey().text())))) {
					continue;
				}
				boolean stays = effective.addressOwners().of(address.get()).flatMap(AddressOwners.Owner::node).filter(n -> service.nodes().equals(List.of(n))).isPresent();
				if (!stays && reported.add(written.get())) {
					at(Code.LISTENS_ELSEWHERE, resource, written.get(), resource.text(), written.get().value().value(),
							own.isEmpty() ? "'" + service.name().value() + "' starts no address" : "'" + service.name().value() + "' starts " + Wording.list(own.stream().map(EffectiveResource::text).toList()));
				}
			}
		}
	}

	/** An export takes its path from the file system right around it, a client from the export right around it. */
	@Check
	public void exportsHaveAPath(Cluster cluster) {
		EffectiveCluster effective = effective(cluster);
		for (EffectiveService service : effective.services().all()) {
			service.resources().forEach(r -> path(effective, "service", r));
		}
	}

	private void path(EffectiveCluster cluster, String parent, EffectiveResource resource) {
		Optional<List<String>> around = switch (resource.type()) {
			case "nfsclient" -> Optional.of(List.of("nfsexport", "nfsserver"));
			case "nfsexport" -> Optional.of(List.of("fs", "clusterfs"));
			default -> Optional.empty();
		};
		if (around.isPresent() && !around.get().contains(parent) && cluster.services().definition(resource).parameter("path").isEmpty()) {
			report(Code.EXPORT_WITHOUT_PATH, resource.design(), Literals.NAMED__NAME, resource.text(), around.get().get(0));
		}
		resource.children().forEach(c -> path(cluster, resource.type(), c));
	}

	private static boolean isFloatingAddress(String text) {
		String[] parts = text.split("/", 2);
		return AddressOwners.address(parts[0])
				.filter(a -> parts.length == 1 || parts[1].matches("0|[1-9][0-9]{0,2}") && Integer.parseInt(parts[1]) <= a.version().width()).isPresent();
	}
}
