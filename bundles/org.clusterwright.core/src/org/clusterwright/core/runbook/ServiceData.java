package org.clusterwright.core.runbook;

import static org.clusterwright.formats.ShellWords.quote;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.document.RichText;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.formats.Procedure;
import org.clusterwright.formats.ShellWords;
import org.clusterwright.formats.setup.CopyFilesStep;
import org.clusterwright.formats.setup.PafSteps;
import org.clusterwright.formats.setup.WorkloadSteps;
import org.clusterwright.model.effective.ContainerOptions;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveResource;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.ServiceFileSystem;
import org.clusterwright.model.stack.linux.OwnFiles;

/** The file systems that services bring along are empty at first, and a database does not start on an empty directory: they are filled once, by hand. */
public final class ServiceData {
	/** The servers that work as packaged, or that have their own instructions. */
	private static final Pattern SET_UP = Pattern.compile("postgresql.*|mariadb|mysqld|nfs.*|[sn]mbd?|httpd|apache2|nginx");

	private static final String WEB = "/var/www";

	private final RunbookCluster site;
	private final DocumentBuilder out;
	private final List<ServiceFileSystem> direct;
	private final Set<String> done = new LinkedHashSet<>();

	private ServiceData(RunbookCluster site, DocumentBuilder out) {
		this.site = site;
		this.out = out;
		this.direct = ServiceFileSystem.all(site.cluster());
	}

	/** Writes nothing if guests have their images on these file systems, because their chapter comes earlier. */
	public static void write(RunbookCluster site, DocumentBuilder out) {
		if (new GuestStores(site).isEmpty()) {
			writeNow(site, out);
		}
	}

	static void writeNow(RunbookCluster site, DocumentBuilder out) {
		ServiceData data = new ServiceData(site, out);
		data.create();
		site.cluster().services().all().stream().filter(s -> !s.isVm()).forEach(data::write);
		PostgresData.write(site, out);
		PafSteps.databases(site.cluster()).forEach(database -> new PafData(site, database).write(out));
		data.configuration();
		new ProxiesAndTargets(site).write(out);
	}

	private void begin() {
		out.section("Service data");
		out.text("The services' file systems are still empty. Populate each one before " + site.manager() + " uses it.");
		List<String> owners = WorkloadSteps.accounts(site.cluster().servicePrograms().all());
		if (!owners.isEmpty() && site.nodes().size() > 1) {
			out.run("A server can only read its data after a failover if its account has the same IDs everywhere. On " + site.all() + ", now and whenever you add a node:",
					RunbookCluster.lines(owners.stream().map(user -> "id " + user).toList()));
			out.check(site.boxes(), "the UID and GID match. If not, change them with `usermod -u` and `groupmod -g`, and `chown` the account's files");
		}
	}

	private void startDrbd() {
		if (site.hasDrbd() && !site.hasStep(Procedure.LVM_CREATE)) {
			out.run(site.on(Software.drbdNodes(site)), site.commands().startDrbd());
		}
	}

	private void create() {
		if (direct.isEmpty()) {
			return;
		}
		begin();
		out.table(List.of("Device", "Type", "Mount point"),
				direct.stream().map(f -> List.of(RunbookCluster.code(f.device()), RunbookCluster.code(f.type()), RunbookCluster.code(f.mountPoint()))).toList());
		out.text("These must be created first. The script checks that each device is blank and asks before it writes. Do not add these to `/etc/fstab`: " + site.manager() + " mounts them.");
		startDrbd();
		site.withStep(Procedure.SERVICE_FILE_SYSTEMS).forEach(n -> out.run("Once, on " + RunbookCluster.code(n) + ":", "sh steps/" + Procedure.SERVICE_FILE_SYSTEMS));
	}

	/** The file systems that a service mounts, in that order, with the commands that the runbook has for them. */
	public static List<ServiceDisk> disks(RunbookCluster site, EffectiveService service) {
		return new ServiceData(site, new DocumentBuilder()).disks(service);
	}

	/** The commands of one of those file systems, by what they do. */
	public static DiskCommands commands(RunbookCluster site, EffectiveService service, ServiceDisk disk) {
		return new ServiceData(site, new DocumentBuilder()).commands(service, disk.device(), disk.mountPoint(),
				disk.type());
	}

	private List<ServiceDisk> disks(EffectiveService service) {
		List<ServiceDisk> disks = new ArrayList<>();
		for (EffectiveResource resource : service.inStartOrder()) {
			EffectiveResource fs = site.cluster().services().definition(resource);
			Optional<String> device = text(fs, "device");
			Optional<String> point = text(fs, "mountpoint");
			if (fs.type().equals("fs") && device.isPresent() && point.isPresent()) {
				String type = text(fs, "fstype").or(() -> site.cluster().volumes().at(device.get())
						.flatMap(EffectiveVolume::fileSystem).map(Effective::value)).orElse("ext4");
				List<String> commands = commands(service, device.get(), point.get(), type).all();
				boolean database = hasDatabase(service, point.get());
				disks.add(new ServiceDisk(device.get(), point.get(), type, commands, database));
			}
		}
		return disks;
	}

	private void write(EffectiveService service) {
		for (ServiceDisk disk : disks(service)) {
			if (done.add(disk.device())) {
				if (done.size() == 1 && direct.isEmpty()) {
					begin();
					startDrbd();
				}
				fill(service, disk.device(), disk.mountPoint(), disk.type(), List.of());
			}
		}
	}

	private static Optional<String> text(EffectiveResource resource, String key) {
		return resource.parameter(key).map(p -> p.value().value()).filter(v -> !v.isBlank());
	}

	/** {@code outer} are the commands that later release the file systems around this one. They stay mounted meanwhile. */
	private void fill(EffectiveService service, String device, String point, String type, List<String> outer) {
		DiskAccess access = DiskAccess.of(site, service, device);
		List<String> lines = new ArrayList<>(access.take());
		if (site.cluster().volumes().at(device).flatMap(v -> v.fileSystem()).isEmpty() && direct.stream().noneMatch(f -> f.device().value().equals(device))) {
			lines.add("sh steps/" + Procedure.OTHER_FILE_SYSTEM + " " + ShellWords.quote(device));
		}
		DiskCommands commands = commands(service, device, point, type);
		boolean isCopied = !outer.isEmpty() && site.hasStep(CopyFilesStep.NAME);
		if (site.hasStep(CopyFilesStep.NAME)) {
			lines.add(CopyFilesStep.call("first", point, device, type) + (outer.isEmpty() && hasDatabase(service, point) ? " database" : ""));
		}
		lines.addAll(List.of(commands.makeMountPoint(), commands.mount()));
		if (site.hasStep(CopyFilesStep.NAME) && outer.isEmpty() && site.nodes().size() > 1) {
			out.text("These commands copy only the files that their node has at " + RichText.value(point) + ". Look there on every node first. If another one has the service's data, "
					+ (access.isOnGroup() ? "move it to this one." : "run them on that node instead."));
		}
		out.run("For " + RichText.value(site.manual().id(site, service)) + ", on " + RunbookCluster.code(access.node()) + ":",
				CommandChain.of(lines) + "\n" + (isCopied ? commands.checkMounted() : CommandChain.of(commands.checkAndFill())));
		new FileShares(site, service).ownership(out, point);
		List<String> after = new ArrayList<>(site.system().relabel(ShellWords.quote(point)));
		after.add("umount " + ShellWords.quote(point));
		after.addAll(access.giveBack());
		after.removeAll(outer);
		for (ServiceDisk inner : disks(service)) {
			if (site.hasStep(CopyFilesStep.NAME) && inner.mountPoint().startsWith(point + "/") && done.add(inner.device())) {
				fill(service, inner.device(), inner.mountPoint(), inner.type(), Stream.concat(outer.stream(), after.stream()).toList());
			}
		}
		boolean database = hasDatabase(service, point);
		boolean website = isWebsite(service, point);
		out.run(database ? "The database is empty; restore a dump once the cluster runs it. Now release the file system:"
				: programs(service).isEmpty() && new GuestStores(site).has(point) ? "The guests get their images later. Now release the file system:" : "Copy the service's files to " + RichText.value(website ? WEB + "/html" : point) + ", then:", CommandChain.of(after));
	}

	private DiskCommands commands(EffectiveService service, String device, String point, String type) {
		String directory = ShellWords.quote(point);
		String mount = "mount -t " + ShellWords.quote(type) + " " + ShellWords.quote(device) + " " + directory;
		boolean otherServer = site.cluster().servicePrograms().of(service).stream()
				.anyMatch(u -> u.program().listens() && !SET_UP.matcher(u.program().script()).matches());
		boolean shares = programs(service).stream().anyMatch(p -> p.matches("nfs.*|[sn]mbd?"));
		if (otherServer && !shares && !hasDatabase(service, point) && !isWebsite(service, point)) {
			// A new file system belongs to root, and hides the directory that the package made for its server. After
			// the mount, "." is still that directory.
			mount = "(cd " + directory + " && " + mount + " && chown --reference=. " + directory
					+ " && chmod --reference=. " + directory + ")";
		}
		return new DiskCommands("mkdir -p " + directory, mount, "mountpoint " + directory,
				contents(service, point, type));
	}

	/** The commands that put a server's first data on the mounted file system. */
	private List<String> contents(EffectiveService service, String point, String type) {
		List<String> lines = new ArrayList<>();
		List<String> programs = programs(service);
		if (programs.stream().anyMatch(p -> p.startsWith("postgresql"))) {
			postgresData(service, point).ifPresent(data -> {
				if (data.equals(ShellWords.quote(point)) && type.startsWith("ext")) {
					lines.add("rmdir " + ShellWords.quote(point + "/lost+found")); // initdb wants an empty directory
				}
				lines.add("install -d -o postgres -g postgres -m 700 " + data);
				lines.addAll(DatabasePrograms.of(site, service).initPostgres(data, ShellWords.quote(point)));
				lines.addAll(PostgresData.admitClients(site, service, data));
			});
		}
		FileShares shares = new FileShares(site, service);
		shares.directories(point).forEach(d -> lines.add("mkdir -p " + ShellWords.quote(d)));
		// podman does not create a volume's directory. A name with a dot may be that of a file.
		site.cluster().services().agents(service).stream().flatMap(agent -> ContainerOptions.of(agent).stream()).flatMap(c -> c.volumes().stream())
				.map(v -> v.source().value()).filter(d -> d.startsWith(point + "/") && d.matches(".*/[^./]+(\\.d)?/?")).forEach(d -> lines.add("mkdir -p " + ShellWords.quote(d)));
		if (service.all().stream().anyMatch(r -> r.type().equals("nfsnotify"))) {
			parameter(service, "nfs-shared-infodir").filter(d -> d.startsWith(point + "/")).ifPresent(d -> lines.addAll(site.system().prepareNfsState(ShellWords.quote(d))));
		}
		if (isWebsite(service, point)) {
			lines.add("mkdir -p " + WEB + "/html");
		}
		mysqlData(service, programs, point).ifPresent(data -> lines.add(DatabasePrograms.of(site, service).mysqlInstall() + " --user=mysql" + (programs.contains("mariadb") ? " --skip-test-db" : "")
				+ " --datadir=" + ShellWords.quote(data)));
		return lines;
	}

	private List<String> programs(EffectiveService service) {
		return site.cluster().servicePrograms().of(service).stream().map(u -> u.program().script()).toList();
	}

	private boolean isWebsite(EffectiveService service, String point) {
		return point.equals(WEB) && programs(service).stream().anyMatch(p -> p.matches("httpd|apache2"));
	}

	private boolean hasDatabase(EffectiveService service, String point) {
		List<String> programs = programs(service);
		return programs.stream().anyMatch(p -> p.startsWith("postgresql")) && postgresData(service, point).isPresent()
				|| mysqlData(service, programs, point).isPresent();
	}

	private Optional<String> mysqlData(EffectiveService service, List<String> programs, String point) {
		Optional<String> configured = DatabasePrograms.of(site, service).configuredMysqlData();
		if (configured.isPresent()) {
			return configured.filter(d -> (d + "/").startsWith(point + "/"));
		}
		boolean script = (programs.contains("mysqld") || programs.contains("mariadb")) && point.equals("/var/lib/mysql");
		return parameter(service, "datadir").or(() -> Optional.of(point)).filter(d -> (d + "/").startsWith(point + "/"))
				.filter(d -> script || service.all().stream().anyMatch(r -> r.type().equals("mysql")));
	}

	private Optional<String> parameter(EffectiveService service, String key) {
		return service.all().stream().flatMap(r -> text(site.cluster().services().definition(r), key).stream()).findFirst();
	}

	/** PostgreSQL's data directory as a shell word, if it is below the mount point. It is where postgresql.conf is. */
	private Optional<String> postgresData(EffectiveService service, String point) {
		String data = service.all().stream().filter(r -> r.type().equals("postgres-8")).flatMap(r -> text(site.cluster().services().definition(r), "config-file").stream())
				.findFirst().map(f -> f.replaceFirst("/[^/]*$", "")).or(() -> parameter(service, "pgdata")).orElse(DatabasePrograms.of(site, service).postgresData());
		return Optional.of(data.replaceFirst("(?<=.)/+$", "")).filter(d -> (d + "/").startsWith(point + "/")).map(ShellWords::quote);
	}

	/** Files outside of the shared storage, which must be the same wherever a service runs. */
	private void configuration() {
		Set<String> files = new LinkedHashSet<>();
		site.cluster().services().all().stream().flatMap(s -> s.all().stream()).map(site.cluster().services()::definition)
				.forEach(r -> text(r, "config-file").ifPresent(f -> files.add(f.startsWith("/") ? f : text(r, "server-root").map(d -> d + "/" + f).orElse(f))));
		files.removeIf(f -> direct.stream().anyMatch(d -> f.startsWith(d.mountPoint().value() + "/")));
		List<FileShares> shares = site.cluster().services().all().stream().map(s -> new FileShares(site, s)).toList();
		Optional<FileShares> samba = shares.stream().filter(FileShares::hasSamba).findFirst();
		if (samba.isPresent() && files.stream().noneMatch(f -> f.contains("smb"))) {
			files.add(FileShares.SMB_CONF);
		}
		files.removeIf(site::allHave);
		if (!files.isEmpty() && site.nodes().size() > 1) {
			out.text("Configuration files are not shared. Keep " + RunbookCluster.listed(files.stream().map(RichText::value).toList()) + " the same on " + site.all()
					+ ". A file under `/etc` can be part of the design: `raw PATH at file`.");
		}
		List<String> programs = site.cluster().servicePrograms().all().stream().map(u -> u.program().script()).toList();
		site.cluster().servicePrograms().all().stream().filter(u -> u.program().script().startsWith("postgresql")).map(u -> u.clients().isEmpty() && PafSteps.databases(site.cluster()).isEmpty()).distinct()
				.forEach(closed -> out.note(closed ? "PostgreSQL starts out listening on localhost only. Clients need `listen_addresses = '*'` in `postgresql.conf`, and a line in `pg_hba.conf`." + clientsHint()
						: "The service's clients log in to PostgreSQL with a password. Once the cluster runs it, create their accounts on the active node: `runuser -u postgres -- createuser --pwprompt NAME`."));
		otherServers();
		if (programs.contains("nfs-server")) {
			out.note("After a failover, NFS clients wait up to 90 seconds for new opens and locks. That is the server's grace period.");
		}
		site.cluster().servicePrograms().all().stream().filter(u -> u.program().script().equals("mariadb")).findFirst()
				.ifPresent(u -> out.note(u.clients().isEmpty() ? "Check that MariaDB's `bind-address` does not limit it to localhost." + clientsHint()
						: "MariaDB has no accounts for other hosts yet. Once the cluster runs it, create them on the active node with `CREATE USER` and `GRANT`."));
		samba.ifPresent(s -> s.sambaAccounts(out));
		List<String> commands = shares.stream().flatMap(s -> s.clientCommands().stream()).map(RichText::value).toList();
		if (!commands.isEmpty()) {
			out.text("Once the cluster runs the services, try " + RunbookCluster.listed(commands) + " on a client.");
		}
	}

	private void otherServers() {
		site.cluster().servicePrograms().all().stream().filter(u -> u.program().listens() && !u.addresses().isEmpty() && !SET_UP.matcher(u.program().script()).matches())
				.filter(u -> !new ProxiesAndTargets(site).configures(u))
				.map(u -> "The bundle does not configure " + RichText.value(u.program().script()) + ", apart from any files in your design. Make sure that it listens on "
						+ RunbookCluster.listed(u.addresses().stream().map(RunbookCluster::code).toList()) + ", and that any data is on storage that fails over with it.")
				.distinct().forEach(out::note);
		site.tree(site.first()).stream().flatMap(t -> t.files().stream()).filter(f -> f instanceof NativeFile.Whole && OwnFiles.accepts(f.path().text()) && (f.mode() & 0077) == 0 && f.access().owner().isEmpty() && f.access().mode().isEmpty())
				// Netplan's files have that mode with or without a password.
				.filter(f -> !f.path().text().startsWith("/etc/netplan/"))
				.forEach(f -> out.note(RichText.value(f.path().text()) + " holds a password, so only root can read it. A server that starts as another user cannot; for that, give the file an `owner`."));
	}

	private String clientsHint() {
		return site.cluster().catalog().spec("service", "clients").isPresent() ? " List `clients` in the design's service to have this done for you." : "";
	}
}
