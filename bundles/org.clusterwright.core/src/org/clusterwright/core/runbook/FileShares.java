package org.clusterwright.core.runbook;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.Statements;

/** What a service offers over NFS and Samba, and what it takes until a client can write to it. */
record FileShares(RunbookCluster site, EffectiveService service) {
	static final String SMB_CONF = "/etc/samba/smb.conf";

	boolean hasSamba() {
		return site.cluster().servicePrograms().of(service).stream().anyMatch(u -> u.program().script().matches("smbd?"));
	}

	/** The exports, shares and Samba's state directories below a mount point. */
	List<String> directories(String point) {
		return Stream.concat(exports(), samba("path|private dir|(?:state|lock|cache) directory")).filter(d -> d.startsWith(point + "/")).distinct().toList();
	}

	/** For while the new file system is mounted. */
	void ownership(DocumentBuilder out, String point) {
		Stream.concat(exports(), samba("path")).filter(d -> (d + "/").startsWith(point + "/")).findFirst().ifPresent(directory -> out.text(
				"The new directories belong to root, so users cannot write to them yet. Give each shared one an owner, for example with "
						+ RichText.value("chown UID:GID " + ShellWords.quote(directory)) + "."
						+ (exports().findAny().isPresent() ? " NFS goes by the clients' numeric IDs, and by default treats their root as `nobody`." : "")));
	}

	void sambaAccounts(DocumentBuilder out) {
		boolean several = site.nodes().size() > 1;
		if (several && samba("clustering").noneMatch("yes"::equalsIgnoreCase) && !Stream.of("netbios name", "private dir", "state directory").allMatch(key -> samba(key).findAny().isPresent())) {
			out.note("Samba keeps accounts and its identity on each node. To make them fail over, set `netbios name` in `smb.conf`, "
					+ "and point `private dir` and `state directory` to the service's file system.");
		}
		out.text("Unless Samba is a domain member, each of its users needs a Linux account" + (several ? " with the same UID and GID on " + site.all() : "")
				+ ", and a Samba password. Once the cluster runs Samba, set it with `smbpasswd -a NAME` on the active node.");
	}

	/** The commands with which a client reaches the shares. */
	List<String> clientCommands() {
		return Stream.concat(mounts().stream(), listShares().stream()).toList();
	}

	void beforeFailover(DocumentBuilder out) {
		mounts().stream().findFirst().ifPresent(c -> out.text("On a client, run " + RichText.value(c) + " and start copying a large file there. The copy must pause during the failover, and then finish."));
		listShares().ifPresent(c -> out.text("On a client, " + RichText.value(c) + " must list the shares before and after the failover. Open Samba connections break."));
	}

	private List<String> mounts() {
		List<String> paths = exports().distinct().map(this::pathForClients).toList();
		return address().map(a -> a.contains(":") ? "[" + a + "]" : a).stream().flatMap(host -> paths.stream().map(path -> {
			String point = paths.size() == 1 ? "/mnt" : "/mnt/" + (paths.indexOf(path) + 1);
			return (paths.size() == 1 ? "" : "mkdir -p " + point + " && ") + "mount -t nfs " + ShellWords.quote(host + ":" + path) + " " + point;
		})).toList();
	}

	private Optional<String> listShares() {
		return address().filter(a -> hasSamba()).map(a -> "smbclient -L " + ShellWords.quote(a) + " -U NAME");
	}

	private Optional<String> address() {
		return resources("ip").map(ip -> ip.name().value().replaceFirst("/.*", "")).findFirst();
	}

	/** NFSv4 paths start at the export with fsid 0, if there is one. */
	private String pathForClients(String directory) {
		return resources("exportfs").filter(r -> text(r, "fsid").filter(id -> id.matches("0|root")).isPresent()).flatMap(r -> text(r, "directory").stream())
				.filter(root -> (directory + "/").startsWith(root + "/")).findFirst().map(root -> directory.equals(root) ? "/" : directory.substring(root.length())).orElse(directory);
	}

	private Stream<String> exports() {
		return resources("exportfs").flatMap(r -> text(r, "directory").stream());
	}

	private Stream<EffectiveResource> resources(String type) {
		return service.all().stream().filter(r -> r.type().equals(type)).map(site.cluster().services()::definition);
	}

	private static Optional<String> text(EffectiveResource resource, String key) {
		return resource.parameter(key).map(p -> p.value().value());
	}

	/** The values of some parameters in the design's own smb.conf, except those with Samba's % variables. */
	private Stream<String> samba(String keys) {
		Pattern line = Pattern.compile("(?im)^[ \\t]*(?:" + keys + ")[ \\t]*=(.*)$");
		return Statements.all(site.cluster().design(), Raw.class).stream().filter(r -> SMB_CONF.equals(r.getPath()) && r.getText() != null && hasSamba())
				.flatMap(r -> line.matcher(r.getText()).results()).map(m -> m.group(1).strip()).filter(value -> !value.contains("%"));
	}
}
