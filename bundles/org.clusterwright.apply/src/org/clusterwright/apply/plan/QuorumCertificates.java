package org.clusterwright.apply.plan;

import static org.clusterwright.formats.ShellWords.quote;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.apply.nodes.CommandFailure;
import org.clusterwright.apply.nodes.NodeShell;
import org.clusterwright.apply.nodes.Refusal;
import org.clusterwright.apply.nodes.RefusalCode;
import org.clusterwright.apply.nodes.Scripts;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.CmapSettings;
import org.clusterwright.apply.step.Draft;
import org.clusterwright.apply.step.Marks;
import org.clusterwright.apply.step.Risk;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Site;
import org.clusterwright.apply.step.StepBuilder;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.core.document.DocumentBuilder;
import org.clusterwright.core.files.IoMessages;
import org.clusterwright.model.stack.pacemaker.QuorumDevice;
import org.clusterwright.status.live.DesignNode;

/**
 * Has the qnetd host sign a certificate for the cluster. These are the steps of "corosync-qdevice-net-certutil -Q",
 * which itself needs root's logins between all the hosts. The private key stays on the nodes.
 */
record QuorumCertificates(DesignNode arbiter, String cluster, String node) implements Action {
	static final String DATABASE = "/etc/corosync/qdevice/net/nssdb";
	private static final String ARBITER_DATABASE = "/etc/corosync/qnetd/nssdb";
	private static final String AUTHORITY = ARBITER_DATABASE + "/qnetd-cacert.crt";
	private static final String TOOL = "corosync-qdevice-net-certutil";
	/** The database on this node is incomplete, and apply's own. */
	private static final String MARK = "certificates";

	static boolean areNeeded(Draft draft) {
		CmapSettings wanted = settings(draft);
		return wanted.hasQuorumDevice() && !wanted.get("quorum.device.net.tls").equals("off");
	}

	private static CmapSettings settings(Draft draft) {
		return CmapSettings.parse(draft.design().text(draft.nodes().getFirst(), CmapSettings.PATH));
	}

	/** @param setUp the nodes that this plan sets up, which deletes any certificates with the sample cluster */
	static void add(Draft draft, List<String> setUp) {
		List<String> all = draft.nodes();
		List<String> lacking = all.stream().filter(name -> draft.node(name).hasMark(MARK)
				|| draft.node(name).fact("qdevice-certificates").isEmpty() || setUp.contains(name)).toList();
		if (!areNeeded(draft) || lacking.isEmpty() || new RestoreSteps(draft).brings(DATABASE)) {
			return;
		}
		Optional<String> holder = all.stream().filter(name -> !lacking.contains(name)).findFirst();
		String source = holder.orElse(all.getFirst());
		StepBuilder step = draft.step(StepKind.SYSTEM, (holder.isEmpty() ? "Create" : "Copy")
				+ " the quorum device's certificates").outlastsRollback("the certificates");
		if (holder.isEmpty()) {
			String address = settings(draft).get("quorum.device.net.host");
			String name = QuorumDevice.of(draft.cluster()).flatMap(device -> device.loginName(draft.cluster()))
					.orElse(address);
			step.add(new QuorumCertificates(new DesignNode(name, Optional.of(address), Map.of()),
					draft.design().name(), source)).note("This logs in to " + name + " as to a node, and has it sign "
							+ "a certificate. corosync-qnetd must be running there.");
		}
		List<String> others = lacking.stream().filter(name -> !name.equals(source)).toList();
		step.add(begin(others)).add(new NodeCopy(DATABASE, source, others)).add(Marks.clear(lacking, MARK));
	}

	private static Action begin(List<String> nodes) {
		return new ShellActions.Quiet(Risk.QUORUM, nodes, Marks.command(MARK) + "\n[ ! -e " + DATABASE
				+ " ] || mv -T --backup=numbered " + DATABASE + " " + DATABASE + ".old");
	}

	@Override
	public Risk risk() {
		return Risk.NONE;
	}

	@Override
	public void perform(Site site) throws IOException {
		site.log("Asking " + arbiter.name() + " to sign a certificate for " + cluster);
		String authority = onArbiter(site, "corosync-qnetd-tool -s > /dev/null\nbase64 " + AUTHORITY);
		begin(List.of(node)).perform(site);
		site.run(node, withFile(authority, TOOL + " -i -c \"$file\"\n" + TOOL + " -r -n " + quote(cluster)));
		NodeShell.Result request = site.query(node, "base64 " + DATABASE + "/qdevice-net-node.crq");
		if (!request.isOk()) {
			throw new CommandFailure(node, request);
		}
		String signed = onArbiter(site, withFile(request.output(), "corosync-qnetd-certutil -s -c \"$file\" -n "
				+ quote(cluster) + " >&2\nbase64 " + quote(ARBITER_DATABASE + "/cluster-" + cluster + ".crt")));
		// The tool's exit code is that of its last message.
		site.run(node, withFile(signed, TOOL + " -M -c \"$file\"\ncertutil -V -u C -n 'Cluster Cert' -d " + DATABASE
				+ "\ntest -s " + DATABASE + "/qdevice-net-node.p12\nsync"));
	}

	private static String withFile(String base64, String commands) {
		return "file=$(mktemp)\ntrap 'rm -f \"$file\"' EXIT\n" + Scripts.print(base64) + " | base64 -d > \"$file\"\n"
				+ commands;
	}

	private String onArbiter(Site site, String script) throws IOException {
		String reason;
		try {
			site.shells().add(arbiter);
			NodeShell.Result result = site.shells().query(arbiter.name(), "set -e\n" + script);
			if (result.isOk()) {
				return result.output();
			}
			reason = result.lastWords();
		} catch (InterruptedIOException e) {
			throw e;
		} catch (IOException e) {
			reason = IoMessages.of(e);
		}
		throw new Refusal(RefusalCode.NOT_READY,
				"the qnetd host " + arbiter.name() + " cannot sign a certificate (" + reason + "). Check "
				+ "that corosync-qnetd runs there, and that you can log in; your SSH configuration may have an entry "
				+ "for " + arbiter.name() + ". Or follow \"The quorum device\" in the runbook. Then apply again.");
	}

	@Override
	public void describe(DocumentBuilder out) {
		out.text("This logs in as root to the qnetd host and to the node itself.");
		out.run(Action.on(List.of(node)), TOOL + " -Q -n "
				+ Scripts.words(List.of(cluster, arbiter.address().orElseThrow(), node)));
	}
}
