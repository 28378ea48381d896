package org.clusterwright.dsl.validation;

import java.io.IOException;
import java.io.StringReader;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;

import org.clusterwright.model.catalog.StackFamily;
import org.clusterwright.model.catalog.ValueType;
import org.clusterwright.model.data.DataMount;
import org.clusterwright.model.data.DataPlace;
import org.clusterwright.model.data.DataPlaces;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.Guest;
import org.clusterwright.model.design.LogicalVolume;
import org.clusterwright.model.design.Option;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.EffectiveService;
import org.clusterwright.model.effective.EffectiveVolume;
import org.clusterwright.model.effective.EffectiveVolumeGroup;
import org.clusterwright.model.effective.Guests;
import org.clusterwright.model.effective.Parameter;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.failure.StrandedData;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.FixArg;
import org.clusterwright.model.findings.Severity;
import org.clusterwright.model.secrets.StandIns;
import org.clusterwright.model.stack.Stacks;
import org.eclipse.emf.ecore.EStructuralFeature;
import org.eclipse.xtext.validation.Check;
import org.xml.sax.InputSource;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Guests: their disks, cards and sizes, and on which nodes they can run. */
public class GuestChecks extends DslChecks {
	private static final Pattern IN_FILES = Pattern.compile("/.+/files/[^/]+");
	private static final Pattern SOURCE = Pattern.compile("import|pxe|/[A-Za-z0-9_.+:@%=,/-]*|(https?|ftp)://[A-Za-z0-9_.+:@%=,/?&~\\[\\]-]+|nfs:[A-Za-z0-9_.+:@%=,/-]+");
	/** The provision script passes these itself. */
	public static final Set<String> GENERATED = Set.of("--name", "--ram", "--vcpus", "--uuid", "--disk", "--network", "--graphics", "--os-variant", "--cdrom", "--location",
			"--import", "--pxe", "--reinstall");
	private static final Pattern UUID = Pattern.compile("[0-9A-Fa-f]{8}(-[0-9A-Fa-f]{4}){3}-[0-9A-Fa-f]{12}");

	@Check
	public void disksAreTheGuestsOwn(Cluster cluster) {
		Map<LogicalVolume, List<EffectiveGuest.Disk>> users = new LinkedHashMap<>();
		for (EffectiveGuest guest : effective(cluster).guests().all()) {
			for (EffectiveGuest.Disk disk : guest.disks()) {
				disk.volume().ifPresent(v -> users.computeIfAbsent(v.design(), k -> new ArrayList<>()).add(disk));
			}
		}
		users.forEach((volume, disks) -> {
			String first = ((Guest) disks.get(0).design().eContainer()).getName();
			disks.stream().skip(1).forEach(d -> report(Code.GUEST_VOLUME_TWICE, d.design(), DesignPackage.Literals.GUEST_DISK__VOLUME, volume.getName(), first));
		});
		imagesAreTheGuestsOwn(cluster);
	}

	private void imagesAreTheGuestsOwn(Cluster cluster) {
		Map<String, String> owners = new LinkedHashMap<>();
		for (EffectiveGuest guest : effective(cluster).guests().all()) {
			for (EffectiveGuest.Disk disk : guest.disks()) {
				String name = guest.name().value();
				String first = disk.image().isEmpty() ? name : owners.computeIfAbsent(disk.device().value(), path -> name);
				if (!first.equals(name)) {
					report(Code.GUEST_VOLUME_TWICE, guest.design(), DesignPackage.Literals.NAMED__NAME, disk.device().value(), first);
				}
			}
		}
	}

	@Check
	public void disksSuitTheGuest(Guest design) {
		EffectiveCluster cluster = effective(design);
		EffectiveGuest guest = cluster.guests().of(design).orElse(null);
		if (guest == null) {
			return;
		}
		if (cluster.guests().isOnlyNamed(design)) {
			// A resource that says where the definition is leaves no doubt that this is meant.
			boolean isLocated = cluster.stack().configurable().contains("cib") && cluster.services().all().stream()
					.anyMatch(s -> s.isVm() && s.name().value().equals(design.getName()) && Stream.of("path", "xmlfile").flatMap(key -> s.parameter(key).stream()).anyMatch(p -> p.value().isSet()));
			reportValue(Code.GUEST_UNDEFINED, isLocated ? Severity.INFO : Severity.WARNING, guest.name(), design, design.getName());
		} else if (guest.hardDisks().isEmpty() && !hasRaw(design, "<disk")) {
			report(Code.GUEST_WITHOUT_DISK, design, DesignPackage.Literals.NAMED__NAME, design.getName());
		} else if (!guest.libvirt().installsFromDefinition() && guest.disks().isEmpty() && !guest.diskPaths().isEmpty() && !guest.settingOrDefault("install").value().equals("import")) {
			reportOrigin(Code.GUEST_RAW_DISK, guest.diskPaths().getFirst().origin(), design.getName());
		}
		for (EffectiveGuest.Disk disk : guest.disks()) {
			EffectiveVolume volume = disk.volume().orElse(null);
			EffectiveVolumeGroup group = volume == null ? null : cluster.volumes().groupOf(volume).orElse(null);
			if (group == null) {
				continue;
			}
			if (volume.fileSystem().isPresent()) {
				report(Code.GUEST_VOLUME_FILE_SYSTEM, disk.design(), DesignPackage.Literals.GUEST_DISK__VOLUME, volume.name().value());
			} else if (group.clustered().value() && group.physicalVolumes().stream().anyMatch(p -> p.resource().isPresent())
					&& group.volumes().stream().anyMatch(v -> v.gfs2().isPresent())) {
				report(Code.GUEST_IN_SHARED_GROUP, disk.design(), DesignPackage.Literals.GUEST_DISK__VOLUME, volume.name().value(), group.name().value());
			}
		}
	}

	@Check
	public void guestRunsWhereItsDataAre(Guest design) {
		EffectiveCluster cluster = effective(design);
		EffectiveGuest guest = cluster.guests().of(design).orElse(null);
		if (guest == null || cluster.nodes().isEmpty()) {
			return;
		}
		Optional<EffectiveNode> preferred = guest.preferred().map(p -> p.value());
		if (guest.nodes().isEmpty()) {
			report(Code.GUEST_UNREACHED, design, DesignPackage.Literals.NAMED__NAME, design.getName(), "any node");
		} else if (preferred.isPresent() && !guest.nodes().contains(preferred.get())) {
			report(Code.GUEST_UNREACHED, design, DesignPackage.Literals.NAMED__NAME, design.getName(), preferred.get().name().value());
		}
		for (EffectiveGuest.Disk disk : guest.disks()) {
			EffectiveVolumeGroup group = disk.volume().flatMap(cluster.volumes()::groupOf).orElse(null);
			if (group != null && preferred.isPresent() && group.preferred().isPresent() && group.preferred().get().value() != preferred.get()) {
				report(Code.GUEST_PREFERENCE, disk.design(), DesignPackage.Literals.GUEST_DISK__VOLUME, design.getName(), preferred.get().name().value(), group.name().value(), Arg.of("node", group.preferred().get().value().name().value()));
			}
		}
		if (cluster.nodes().size() > 1 && !List.of("none", "directsync").contains(guest.settingOrDefault("cache").value())) {
			Settings.find(design, "cache").ifPresent(s -> report(Code.GUEST_CACHE, s, DesignPackage.Literals.SETTING__VALUES, guest.settingOrDefault("cache").value()));
		}
	}

	@Check
	public void imagesFollowTheGuest(Cluster design) {
		effective(design).services().all().forEach(vm -> imagesFollow(effective(design), vm));
	}

	/** Pacemaker can keep a guest with a file system that fails over; the checks of its CIB see to that. */
	private void imagesFollow(EffectiveCluster cluster, EffectiveService vm) {
		cluster.guests().runBy(vm).filter(guest -> vm.nodes().size() > 1).ifPresent(guest -> {
			DataPlaces places = DataPlaces.of(cluster);
			List<DataMount> leftBehind = Stacks.resources(cluster).isPresent() ? List.of() : places.storesOf(guest);
			places.of(guest).stream().filter(disk -> disk.kind() == DataPlace.Kind.IMAGE)
					.filter(disk -> disk.mount().map(leftBehind::contains).orElse(true)).map(DataPlace::path)
					.filter(p -> !StrandedData.isDeclared(vm, p.value())).findFirst()
					.ifPresent(p -> report(Code.GUEST_IMAGE_UNSHARED, p.origin().element(), null, InterfaceChecks.printable(p.value()), vm.name().value(),
							FixArg.of("service", List.of(vm.name().value())), Arg.of("path", p.value().replaceFirst("(?<=.)/[^/]*$", ""))));
		});
	}

	/** That no two cards have one address is said with the nodes' NICs, in {@link BondChecks}. */
	@Check
	public void cardsAreOnNetworks(Cluster cluster) {
		for (EffectiveGuest guest : effective(cluster).guests().described()) {
			if (guest.nics().isEmpty() && !hasRaw(guest.design(), "<interface")) {
				report(Code.GUEST_WITHOUT_NETWORK, guest.design(), DesignPackage.Literals.NAMED__NAME, guest.name().value());
			}
			for (EffectiveGuest.Nic nic : guest.nics()) {
				BondChecks.whyNoCard(nic.mac().value()).ifPresent(why -> report(Code.MULTICAST_MAC, nic.design(), DesignPackage.Literals.GUEST_NIC__MAC, nic.mac().value(), why));
			}
		}
	}

	@Check
	public void sizesAreSaid(Guest design) {
		List<String> unsaid = new ArrayList<>();
		List<String> instead = new ArrayList<>();
		effective(design).guests().of(design).filter(g -> !effective(design).guests().isOnlyNamed(design)).ifPresent(guest -> {
			if (Settings.find(design, "memory").isEmpty()) {
				unsaid.add("memory");
				instead.add(guest.memory().value().text());
			}
			if (Settings.find(design, "cpus").isEmpty()) {
				unsaid.add("cpus");
				instead.add(guest.cpus().value() + " processor");
			}
			if (!unsaid.isEmpty()) {
				report(Code.GUEST_SIZE_UNSAID, design, DesignPackage.Literals.NAMED__NAME, design.getName(), String.join(" and ", unsaid), String.join(" and ", instead));
			}
			if (Settings.find(design, "sockets").isEmpty() && Settings.find(design, "cores").isEmpty()
					&& Settings.find(design, "threads").isEmpty()) {
				return;
			}
			long[] topology = List.of("sockets", "cores", "threads").stream()
					.mapToLong(k -> Settings.parsed(design, k, Long::valueOf).map(v -> Math.clamp(v.value(), 0, 1000)).orElse(1)).toArray();
			long product = topology[0] * topology[1] * topology[2];
			if (product != guest.cpus().value()) {
				report(Code.GUEST_TOPOLOGY, design, DesignPackage.Literals.NAMED__NAME, topology[0], topology[1], topology[2], Arg.of("cpus", product), guest.cpus().value());
			}
		});
	}

	/** A mount point that cannot be used is reported by itself. */
	private static boolean hasSoundSharedMount(EffectiveCluster cluster) {
		return cluster.volumes().shared().flatMap(v -> v.mount()).filter(m -> MountPoints.complaint(m.point().value(), false).isEmpty()).isPresent();
	}

	@Check
	public void guestCanBeInstalled(Guest design) {
		EffectiveCluster cluster = effective(design);
		Settings.find(design, "install").filter(s -> !s.getValues().isEmpty() && !ParameterChecks.isCutUrl(s, 0)).ifPresent(setting -> {
			String source = Settings.text(setting.getValues().get(0));
			if (!SOURCE.matcher(StandIns.asWritten(source)).matches() || ("/" + source + "/").contains("/../")) {
				report(Code.GUEST_INSTALL, setting, DesignPackage.Literals.SETTING__VALUES, source.replaceAll("[\\x00-\\x1f\\x7f]", "?"));
			} else if (source.startsWith(cluster.guests().sharedDirectory().value() + "/") && cluster.volumes().shared().isEmpty() && cluster.nodes().size() > 1) {
				report(Code.GUEST_INSTALL_UNSHARED, setting, DesignPackage.Literals.SETTING__VALUES, source, cluster.guests().sharedDirectory().value());
			} else if (IN_FILES.matcher(source).matches() && hasSoundSharedMount(cluster) && cluster.volumes().sharedAt(source).isEmpty()) {
				// The usual place, under a mount point that has changed since.
				report(Code.GUEST_INSTALL_UNSHARED, setting, DesignPackage.Literals.SETTING__VALUES, source, source.substring(0, source.lastIndexOf("/files/")));
			}
		});
	}

	@Check
	public void theClusterAloneStartsItsGuests(Cluster cluster) {
		for (EffectiveService service : effective(cluster).services().all()) {
			Guest guest = service.guest().orElse(null);
			if (guest != null && guest.eContainer() != null && Settings.flag(guest, "autostart").map(v -> v.value()).orElse(false)) {
				Settings.find(guest, "autostart").ifPresent(s -> report(Code.GUEST_AUTOSTART, s, DesignPackage.Literals.SETTING__VALUES, guest.getName()));
			}
		}
	}

	@Check
	public void definitionIsFound(Cluster design) {
		effective(design).services().all().forEach(vm -> definitionIsFound(effective(design).guests(), vm));
	}

	private void definitionIsFound(Guests guests, EffectiveService vm) {
		vm.guest().filter(guest -> !guests.isOnlyNamed(guest))
				.ifPresent(guest -> definitionIsIn(guests.definitions(guest).value(), vm));
	}

	private void definitionIsIn(String directory, EffectiveService vm) {
		String name = vm.name().value();
		for (String key : List.of("path", "xmlfile")) {
			String right = key.equals("path") ? directory : directory + "/" + name + ".xml";
			// vm.sh: path is a list separated by colons
			vm.parameter(key).map(Parameter::value).filter(Effective::isSet).filter(v -> Stream.of(v.value().split(":")).noneMatch(p -> p.replaceFirst("/+$", "").equals(right)))
					.ifPresent(v -> report(Code.VM_DEFINITION, v.origin().element(), DesignPackage.Literals.SETTING__VALUES, name, v.value(), directory));
		}
	}

	@Check
	public void directoriesCanBeWritten(Guest guest) {
		for (String key : List.of("defined-in", "images-in")) {
			Settings.text(guest, key).filter(d -> ValueType.PATH.accepts(d.value()) && !Guests.isDirectory(d.value())).ifPresent(
					d -> reportValue(Code.BAD_VALUE, Severity.ERROR, d, guest, Arg.of("parameter", key), "use only letters, digits and _ . + -, with no trailing slash"));
		}
	}

	@Check
	public void uuidsDiffer(Cluster cluster) {
		Map<String, List<Guest>> users = new HashMap<>();
		for (EffectiveGuest guest : effective(cluster).guests().all()) {
			users.computeIfAbsent(guest.uuid().value().toLowerCase(java.util.Locale.ROOT), k -> new ArrayList<>()).add(guest.design());
			if (guest.uuid().isSet() && !UUID.matcher(guest.uuid().value()).matches()) {
				reportUuid(Code.GUEST_UUID, guest.design(), guest.uuid().value());
			}
		}
		users.forEach((uuid, guests) -> guests.stream().skip(1).forEach(g -> reportUuid(Code.GUEST_UUID_TWICE, g, uuid)));
	}

	private void reportUuid(Code code, Guest guest, String uuid) {
		// A renamed guest keeps the UUID that its old name gives to a later one.
		Settings.find(guest, "uuid").ifPresentOrElse(s -> report(code, s, DesignPackage.Literals.SETTING__VALUES, uuid),
				() -> report(code, guest, DesignPackage.Literals.NAMED__NAME, uuid));
	}

	/** A fragment that is not whole elements could close the ones around it. */
	@Check
	public void fragmentIsWholeElements(Raw raw) {
		if (!(raw.eContainer() instanceof Guest guest) || raw.getText() == null) {
			return;
		}
		EStructuralFeature text = DesignPackage.Literals.RAW__TEXT;
		if (!"libvirt".equals(raw.getPath())) {
			report(Code.GUEST_FRAGMENT, raw, DesignPackage.Literals.RAW__PATH, "a guest only accepts 'raw libvirt'");
		}
		if (raw.getAnchor() != null && !anchors(guest).contains(raw.getAnchor())) {
			report(Code.GUEST_FRAGMENT, raw, DesignPackage.Literals.RAW__ANCHOR, "the anchor must be one of " + String.join(", ", anchors(guest)));
		}
		try {
			SAXParserFactory factory = SAXParserFactory.newInstance();
			factory.setFeature("http://apache.org/xml/features/disallow-doctype-decl", true);
			factory.newSAXParser().parse(new InputSource(new StringReader("<fragment>" + raw.getText() + "</fragment>")), new DefaultHandler());
		} catch (SAXException e) {
			report(Code.GUEST_FRAGMENT, raw, text, e.getMessage());
		} catch (ParserConfigurationException | IOException e) {
			throw new IllegalStateException(e);
		}
	}

	private Set<String> anchors(Guest guest) {
		return effective(guest).guests().of(guest).map(EffectiveGuest::anchors).orElse(Set.of());
	}

	private static boolean hasRaw(Guest guest, String tag) {
		return Statements.all(guest, Raw.class).stream().anyMatch(r -> r.getText() != null && r.getText().contains(tag));
	}

	@Check
	public void optionIsKnown(Option option) {
		if (option.eContainer() instanceof Guest guest) {
			String key = String.valueOf(option.getKey());
			boolean attribute = EffectiveGuest.isAttribute(key) && effective(guest).guests().of(guest).filter(g -> g.anchors().contains(key.split("/")[0])).isPresent();
			if (!attribute && !key.matches("--[a-z][a-z0-9-]*") || GENERATED.contains(key)) {
				report(Code.GUEST_OPTION, option, DesignPackage.Literals.OPTION__KEY, key);
			}
			for (int i = 0; i < option.getValues().size(); i++) {
				if (Settings.text(option.getValues().get(i)).chars().anyMatch(c -> c < ' ' || c == 0x7f)) {
					reportAt(Code.BAD_VALUE, option, DesignPackage.Literals.OPTION__VALUES, i, key, "line breaks and control characters are not allowed here");
				}
			}
		}
	}

	@Check
	public void windowsFindsItsDisk(Guest design) {
		String devices = effective(design).stack().name().family() == StackFamily.RHCS ? "disk-bus ide  nic-model e1000"
				: "disk-bus sata  nic-model e1000e  clock localtime";
		effective(design).guests().of(design).filter(g -> !g.settingOrDefault("disk-bus").isSet() && !g.settingOrDefault("install").value().equals("import"))
				.flatMap(g -> g.setting("os-variant")).filter(os -> os.value().startsWith("win"))
				.ifPresent(os -> reportOrigin(Code.GUEST_WINDOWS, os.origin(), devices));
	}
}
