package org.clusterwright.model.stack.rhcs3;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

import org.clusterwright.model.catalog.Catalog;
import org.clusterwright.model.catalog.StackName;
import org.clusterwright.model.design.Raw;
import org.clusterwright.model.effective.BootServices;
import org.clusterwright.model.effective.ClusterFile;
import org.clusterwright.model.effective.Conventions;
import org.clusterwright.model.effective.DeviceNames.MapInfix;
import org.clusterwright.model.effective.DrbdDialect;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Failover;
import org.clusterwright.model.effective.Firewall;
import org.clusterwright.model.effective.KeyFile;
import org.clusterwright.model.effective.LibvirtDialect;
import org.clusterwright.model.effective.LvmConfiguration;
import org.clusterwright.model.effective.NetworkDialect;
import org.clusterwright.model.effective.NodeFiles;
import org.clusterwright.model.effective.Packaging;
import org.clusterwright.model.effective.Quorum;
import org.clusterwright.model.effective.RaidDialect;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.effective.Stack;
import org.clusterwright.model.effective.Statements;
import org.clusterwright.model.effective.StorageTools;
import org.clusterwright.model.stack.linux.DrbdSettings;

/** EL6 with cman, corosync 1, fenced, rgmanager, DRBD 8.3, clvmd, GFS2 and KVM: the tutorial's stack. */
public final class Rhcs3 implements Stack {
	/** Where our script lies that has cman fence the peer. */
	public static final String FENCE_PEER = DrbdSettings.FENCE_PEER;
	/** cman(5): the name must fit into 15 characters; Red Hat supports 16 nodes. */
	private static final Limits LIMITS = new Limits(15, 16);
	private static final NetworkDialect NETWORK = new NetworkDialect("the network scripts", NetworkDialect.Naming.UDEV_RULES, false, Pattern.compile("(?s).*"), "", false);
	private static final StorageTools STORAGE_TOOLS = new StorageTools("service cman status >/dev/null || die \"start cman on all nodes first: service cman start\"",
			"service drbd start", "clusvcadm -d SERVICE", "service rgmanager stop; service cman stop", "sfdisk --change-id", "/etc/mdadm.conf", RaidDialect.MDADM_3,
			MapInfix.P, "/shared", 16, LibvirtDialect.V0_9, false, false);
	private static final ClusterFile CONFIGURATION = new ClusterFile("/etc/cluster/cluster.conf", Pattern.compile(" config_version=\"([0-9]{1,18})\""), Pattern.compile("(?s)<!--.*?-->"));
	private static final Programs PROGRAMS = new Programs("EL6", "cman", "rgmanager", "clvmd", List.of("/etc/init.d/", "/etc/rc.d/init.d/"));

	@Override
	public StackName name() {
		return StackName.RHCS3;
	}

	@Override
	public Catalog catalog() {
		return Parameters.CATALOG;
	}

	@Override
	public DrbdDialect drbd() {
		return DrbdDialect.V8_3;
	}

	@Override
	public StorageTools storageTools() {
		return STORAGE_TOOLS;
	}

	@Override
	public Programs programs() {
		return PROGRAMS;
	}

	@Override
	public ClusterFile configuration() {
		return CONFIGURATION;
	}

	@Override
	public Quorum quorum(EffectiveCluster cluster) {
		return new CmanQuorum(cluster);
	}

	@Override
	public Failover failover(EffectiveCluster cluster) {
		return new CmanFailover(cluster);
	}

	@Override
	public Packaging packaging() {
		return new Packaging(Packaging.Format.RPM, "6");
	}

	@Override
	public NetworkDialect network() {
		return NETWORK;
	}

	@Override
	public BootServices bootServices(EffectiveCluster cluster) {
		return new InitScripts(cluster);
	}

	@Override
	public List<RequiredPackage> packages(EffectiveCluster cluster) {
		return Packages.of(cluster);
	}

	@Override
	public List<Firewall.Opening> openings(EffectiveCluster cluster) {
		return new DaemonPorts(cluster).openings();
	}

	@Override
	public Optional<String> portOwner(int port) {
		return DaemonPorts.owner(port);
	}

	@Override
	public List<KeyFile> keyFiles(EffectiveCluster cluster) {
		return new KeyFiles(cluster).all();
	}

	@Override
	public NodeFiles files(EffectiveCluster cluster) {
		return new Files(cluster);
	}

	@Override
	public LvmConfiguration lvmConfiguration(EffectiveCluster cluster) {
		return new Lvm2Configuration(cluster);
	}

	@Override
	public Conventions conventions() {
		return new Conventions("ext4", new Conventions.Server("script", "postgresql", "/var/lib/pgsql"), new Conventions.Server("script", "mysqld", "/var/lib/mysql"),
				new Conventions.Server("script", "httpd", "/var/www"), List.of("drbd", "clvmd"), Map.of());
	}

	@Override
	public Limits limits() {
		return LIMITS;
	}

	@Override
	public boolean hasRawFencing(EffectiveNode node) {
		return Statements.all(node.design(), Raw.class).stream().anyMatch(raw -> String.valueOf(raw.getPath()).endsWith("cluster.conf")
				&& String.valueOf(raw.getText()).replaceAll("(?s)<!--.*?-->", "").contains("<device"));
	}
}
