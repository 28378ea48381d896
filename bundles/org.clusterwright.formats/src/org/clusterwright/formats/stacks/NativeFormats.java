package org.clusterwright.formats.stacks;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

import org.clusterwright.formats.NativeFormat;
import org.clusterwright.formats.cib.AgentMetadata;
import org.clusterwright.formats.cib.Cib;
import org.clusterwright.formats.clusterconf.ClusterConf;
import org.clusterwright.formats.corosync.CorosyncConf;
import org.clusterwright.formats.corosync.SbdFile;
import org.clusterwright.formats.corosync.SctpStep;
import org.clusterwright.formats.drbd.DrbdConf;
import org.clusterwright.formats.drbd.DrbdSteps;
import org.clusterwright.formats.drbd.DrbdUpSteps;
import org.clusterwright.formats.fencepeer.FencePeer;
import org.clusterwright.formats.fencepeer.FencePeerWrapper;
import org.clusterwright.formats.firewalls.FirewalldZones;
import org.clusterwright.formats.firewalls.NftablesConf;
import org.clusterwright.formats.firewalls.NftablesDropIn;
import org.clusterwright.formats.gfs2.DlmConf;
import org.clusterwright.formats.gfs2.FileSystemSteps;
import org.clusterwright.formats.gfs2.Fstab;
import org.clusterwright.formats.gfs2.ServiceFileSystemStep;
import org.clusterwright.formats.guests.GuestStateFiles;
import org.clusterwright.formats.guests.InstallSources;
import org.clusterwright.formats.guests.LibvirtDomains;
import org.clusterwright.formats.guests.ProvisionScripts;
import org.clusterwright.formats.guests.RunningGuestCheck;
import org.clusterwright.formats.hosts.Hosts;
import org.clusterwright.formats.hosts.SshRoute;
import org.clusterwright.formats.ifcfg.Ifcfg;
import org.clusterwright.formats.ifcfg.RouteFiles;
import org.clusterwright.formats.ifupdown.InterfacesFile;
import org.clusterwright.formats.imports.FoundFile;
import org.clusterwright.formats.imports.ImportableFormat;
import org.clusterwright.formats.iptables.IptablesPatch;
import org.clusterwright.formats.keyfiles.Keyfiles;
import org.clusterwright.formats.lvm.LockdSteps;
import org.clusterwright.formats.lvm.LvmConf;
import org.clusterwright.formats.lvm.LvmSteps;
import org.clusterwright.formats.lvm.ReleaseStep;
import org.clusterwright.formats.lvm.VolumeGroups;
import org.clusterwright.formats.netboot.BondingAliases;
import org.clusterwright.formats.netboot.BondingStatus;
import org.clusterwright.formats.netboot.NetworkHost;
import org.clusterwright.formats.netboot.PersistentNetRules;
import org.clusterwright.formats.netboot.SystemRelease;
import org.clusterwright.formats.netplan.DescribedNetplan;
import org.clusterwright.formats.netplan.NetplanFile;
import org.clusterwright.formats.partitions.MultipathAliases;
import org.clusterwright.formats.partitions.MultipathDisks;
import org.clusterwright.formats.partitions.PartitionSteps;
import org.clusterwright.formats.partitions.PartitionTables;
import org.clusterwright.formats.partitions.RaidArrays;
import org.clusterwright.formats.san.IscsiFiles;
import org.clusterwright.formats.san.IscsiImport;
import org.clusterwright.formats.san.ReservationFiles;
import org.clusterwright.formats.san.WatchdogImport;
import org.clusterwright.formats.services.DatabaseFiles;
import org.clusterwright.formats.services.KeySteps;
import org.clusterwright.formats.services.NfsConf;
import org.clusterwright.formats.services.NfsPorts;
import org.clusterwright.formats.services.ServiceSteps;
import org.clusterwright.formats.services.TimeServers;
import org.clusterwright.formats.services.TimeZoneStep;
import org.clusterwright.formats.setup.BuildScripts;
import org.clusterwright.formats.setup.CopyDiskStep;
import org.clusterwright.formats.setup.CopyFilesStep;
import org.clusterwright.formats.setup.PafSteps;
import org.clusterwright.formats.setup.PostgresAccessStep;
import org.clusterwright.formats.setup.RepositoryFiles;
import org.clusterwright.formats.sysctl.RawSysctl;
import org.clusterwright.formats.sysctl.SysctlPatch;
import org.clusterwright.formats.systemd.EnabledUnits;
import org.clusterwright.formats.systemd.HostnameFile;
import org.clusterwright.formats.systemd.LinkAddresses;
import org.clusterwright.formats.systemd.LinkFiles;
import org.clusterwright.formats.systemd.NfsServerDropIn;
import org.clusterwright.formats.systemd.UnitSteps;
import org.clusterwright.formats.systemd.UpdateGuards;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.model.stack.pacemaker.Ifupdown;
import org.clusterwright.model.stack.pacemaker.Netplan;
import org.clusterwright.model.stack.pacemaker.NetworkManager;

/** The registry: the native formats and steps of each stack, in the order in which files are listed. */
public final class NativeFormats {
	private static final List<NativeFormat> RHCS3 = List.of(
			// networks
			new NetworkHost(), new Ifcfg(), new RouteFiles(), new PersistentNetRules(), new BondingAliases(), new Hosts(), new IptablesPatch(), new SysctlPatch(),
			// the cluster
			new ClusterConf(),
			// storage
			new MultipathAliases(), new PartitionSteps(), new DrbdConf(), new FencePeer(), new DrbdSteps(), new LvmConf(), new LvmSteps(), new FileSystemSteps(),
			// guests and services
			new LibvirtDomains(), new ProvisionScripts(RunningGuestCheck.CLUSTAT), new ServiceFileSystemStep(), new ServiceSteps(), new NfsPorts(), TimeServers.NTPD,
			TimeZoneStep.SYSCONFIG);

	/** The files that are the same on every distribution. */
	private static final List<NativeFormat> ANY_SYSTEM = List.of(new Hosts(), new CorosyncConf(), new KeySteps(), new Cib(), new DrbdConf(), new LibvirtDomains(), new DlmConf(),
			new SbdFile());

	private NativeFormats() {
	}

	/** The formats of a stack that can be read into a design, in the order in which they are read, except that those which list the nodes go first. They finish in reverse order. */
	public static List<ImportableFormat> importable(Stack stack) {
		return importable(stack.name());
	}

	/** The same for given files. A system without a stack may have netplan. */
	public static List<ImportableFormat> importable(Stack stack, List<FoundFile> files) {
		ImportableFormat netplan = new DescribedNetplan();
		return stack.name().hasSystem() || files.stream().noneMatch(file -> netplan.recognises(file) && !netplan.interfaces(file).isEmpty())
				? importable(stack) : pacemakerReaders(netplan, firewall(Distribution.of(stack.name())));
	}

	/** The readers of all stacks, for collecting files before their stack is known. */
	public static List<ImportableFormat> importable() {
		return Stream.of(StackName.values()).flatMap(name -> importable(name).stream()).toList();
	}

	static List<ImportableFormat> importable(StackName stack) {
		return switch (stack.family()) {
			case RHCS -> List.of(new ClusterConf(), new IptablesPatch(), new InstallSources(), new LibvirtDomains(),
					new NetworkHost(), new Hosts(), new RouteFiles(), new Ifcfg(),
					new PersistentNetRules(), new BondingStatus(), new BondingAliases(), new SysctlPatch(), new NfsPorts(),
					new DrbdConf(), new RaidArrays(), new MultipathDisks(), new PartitionTables(), new VolumeGroups(), new Fstab(), new LvmConf(), new SystemRelease(),
					TimeZoneStep.SYSCONFIG, new SshRoute());
			case PACEMAKER -> pacemakerReaders(network(Distribution.of(stack)), firewall(Distribution.of(stack)));
		};
	}

	private static List<ImportableFormat> pacemakerReaders(ImportableFormat network, ImportableFormat firewall) {
		return withoutLinkFilesForNetplan(List.of(
				// The firewall and NFS finish after whatever makes services and DRBD resources.
				firewall, new NfsConf(), new CorosyncConf(), new Cib(), new AgentMetadata(),
				new InstallSources(), new GuestStateFiles(), new LibvirtDomains(), new HostnameFile(), new Hosts(), network, new LinkFiles(), new RawSysctl(),
				new DrbdConf(), new RaidArrays(), new MultipathDisks(), new PartitionTables(), new VolumeGroups(), new Fstab(), new LvmConf(), new DlmConf(),
				TimeZoneStep.SYSTEMD, new EnabledUnits(), new LinkAddresses(network), new SshRoute(), new SbdFile(),
				new IscsiImport(), new WatchdogImport()));
	}

	/** Netplan names the NICs itself. */
	private static <T extends NativeFormat> List<T> withoutLinkFilesForNetplan(List<T> formats) {
		boolean netplan = formats.stream().anyMatch(NetplanFile.class::isInstance);
		return formats.stream().filter(format -> !(netplan && format instanceof LinkFiles)).toList();
	}

	public static List<NativeFormat> of(Stack stack) {
		return switch (stack.name().family()) {
			case RHCS -> RHCS3;
			case PACEMAKER -> stack.name().hasSystem() ? pacemaker(system(Distribution.of(stack.name()))) : ANY_SYSTEM;
		};
	}

	private static ImportableFormat network(Distribution distribution) {
		return switch (distribution.network()) {
			case NetworkManager system -> new Keyfiles();
			case Ifupdown system -> new InterfacesFile();
			case Netplan system -> new NetplanFile();
		};
	}

	private static ImportableFormat firewall(Distribution distribution) {
		return switch (distribution.family()) {
			case EL -> new FirewalldZones();
			case DEBIAN -> new NftablesConf();
		};
	}

	private static List<NativeFormat> system(Distribution distribution) {
		NativeFormat network = network(distribution);
		NativeFormat firewall = firewall(distribution);
		return switch (distribution.family()) {
			case EL -> List.of(network, firewall, TimeServers.EL, new NfsServerDropIn());
			case DEBIAN -> List.of(network, firewall, TimeServers.DEBIAN, new DatabaseFiles(), new NfsServerDropIn(),
					new UpdateGuards(), new NftablesDropIn());
		};
	}

	/** {@code system} are the formats of the distribution: network, firewall, boot services. */
	private static List<NativeFormat> pacemaker(List<NativeFormat> system) {
		List<NativeFormat> formats = new ArrayList<>(system);
		formats.addAll(List.of(new LinkFiles(), new HostnameFile(), new Hosts(), new RawSysctl(), new NfsConf(), new UnitSteps()));

		// the cluster
		formats.addAll(List.of(new CorosyncConf(), new KeySteps(), new Cib(), new SbdFile()));

		// storage and guests
		formats.addAll(List.of(new MultipathAliases(), new PartitionSteps(), new DrbdConf(), new DrbdUpSteps(), new LvmConf(), new LockdSteps(), new FileSystemSteps(),
				new LibvirtDomains(), new ProvisionScripts(RunningGuestCheck.CIBADMIN), new ServiceFileSystemStep(), new DlmConf(), new SctpStep(), new ReleaseStep()));
		formats.add(new CopyFilesStep());
		formats.add(new PostgresAccessStep());
		formats.add(new CopyDiskStep());
		formats.add(new PafSteps());
		formats.add(new FencePeerWrapper());
		formats.add(new GuestStateFiles());
		formats.add(new IscsiFiles());
		formats.add(new ReservationFiles());
		formats.add(TimeZoneStep.SYSTEMD);
		formats.add(new RepositoryFiles());
		formats.add(new BuildScripts());
		return withoutLinkFilesForNetplan(formats);
	}
}
