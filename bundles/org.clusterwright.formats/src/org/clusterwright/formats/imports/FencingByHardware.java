package org.clusterwright.formats.imports;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

import org.clusterwright.model.design.CibClause;
import org.clusterwright.model.design.Cluster;
import org.clusterwright.model.design.DesignFactory;
import org.clusterwright.model.design.FenceCall;
import org.clusterwright.model.design.FenceDevice;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.Pdu;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.model.effective.EffectiveCluster;
import org.clusterwright.model.effective.EffectiveNode;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.effective.Statements;
import org.eclipse.emf.ecore.util.EcoreUtil;

/** Leads the addresses of fence devices back to the hardware of the design: a device at a PDU, and one device for each node where all are alike but for their BMC. The file stays the same, or the change is taken back. */
public final class FencingByHardware {
	private final DesignDraft draft;
	private final Cluster design;
	private final String address;
	private final Supplier<String> made;

	/** {@code made} generates the file that holds the fence devices. */
	public FencingByHardware(DesignDraft draft, Supplier<String> made) {
		this.draft = draft;
		this.design = draft.design();
		this.address = draft.effective().catalog().fenceAgents().words().address();
		this.made = made;
	}

	public void find() {
		EffectiveCluster cluster = draft.effective();
		for (Pdu pdu : Statements.all(design, Pdu.class)) {
			String name = cluster.hostNames().fullName(pdu, pdu.getName()).value();
			Statements.all(design, FenceDevice.class).stream().filter(d -> name.equals(at(d))).forEach(d -> attempt(() -> atPdu(d, pdu)));
		}
		bmcs(cluster);
	}

	private String at(FenceDevice device) {
		return Settings.text(device, address).map(Effective::value).orElse("");
	}

	/** Makes a change that gives back how it is undone, and undoes it where the file would be another. */
	private void attempt(Supplier<Runnable> change) {
		String before = made.get();
		Runnable undo = change.get();
		if (!made.get().equals(before)) {
			undo.run();
		}
	}

	private Runnable atPdu(FenceDevice device, Pdu pdu) {
		Optional<Setting> written = Settings.find(device, address);
		int place = written.map(device.getStatements()::indexOf).orElse(0);
		device.setPdu(pdu);
		written.ifPresent(device.getStatements()::remove);
		return () -> {
			device.setPdu(null);
			written.ifPresent(w -> device.getStatements().add(place, w));
		};
	}

	private void bmcs(EffectiveCluster cluster) {
		Map<EffectiveNode, FenceDevice> own = new HashMap<>();
		for (EffectiveNode node : cluster.nodes()) {
			String bmc = cluster.hostNames().bmcName(node).map(Effective::value).orElse("");
			Statements.all(design, FenceDevice.class).stream().filter(d -> !bmc.isEmpty() && bmc.equals(at(d))).findFirst().ifPresent(d -> own.put(node, d));
		}
		List<FenceDevice> devices = cluster.nodes().stream().map(own::get).toList();
		if (devices.size() > 1 && !devices.contains(null) && devices.stream().allMatch(d -> isLike(d, devices.get(0)))) {
			attempt(() -> perNode(cluster.nodes(), devices));
		}
	}

	private boolean isLike(FenceDevice a, FenceDevice b) {
		return a.getAgent().equals(b.getAgent()) && parameters(a).equals(parameters(b));
	}

	private List<String> parameters(FenceDevice device) {
		return Statements.all(device, Setting.class).stream().filter(s -> !s.getKey().equals(address)).map(s -> s.getKey() + " " + Settings.text(s.getValues().get(0))).toList();
	}

	/** {@code ipmi_an01}, {@code ipmi_an02} are {@code ipmi per node}, with an01 and an02 as the short names. */
	private Runnable perNode(List<EffectiveNode> nodes, List<FenceDevice> devices) {
		List<String> names = devices.stream().map(FenceDevice::getName).toList();
		int common = 0;
		while (common < names.get(0).length() && common < names.get(1).length() && names.get(0).charAt(common) == names.get(1).charAt(common)) {
			common++;
		}
		int start = names.get(0).substring(0, common).replaceFirst("[A-Za-z0-9]*$", "").length();
		String prefix = names.get(0).substring(0, start);
		FenceDevice one = DesignFactory.eINSTANCE.createFenceDevice();
		String name = prefix.replaceFirst("[^A-Za-z0-9]+$", "");
		one.setName(name.isEmpty() ? devices.get(0).getAgent().replaceFirst("^fence_", "") : name);
		one.setPerNode(true);
		if (!prefix.equals(one.getName() + "_")) {
			one.setPattern(prefix + "{short}");
		}
		one.setAgent(devices.get(0).getAgent());
		one.getStatements().addAll(EcoreUtil.copyAll(Statements.all(devices.get(0), Setting.class).stream().filter(s -> !s.getKey().equals(address)).toList()));
		one.getStatements().addAll(EcoreUtil.copyAll(Statements.all(devices.get(0), CibClause.class)));
		List<Runnable> undo = new ArrayList<>();
		int place = design.getStatements().indexOf(devices.get(0));
		design.getStatements().add(place, one);
		undo.add(() -> design.getStatements().remove(one));
		for (int i = 0; i < nodes.size(); i++) {
			Node node = nodes.get(i).design();
			FenceDevice device = devices.get(i);
			String was = node.getShortName();
			String shortName = device.getName().length() > start ? device.getName().substring(start) : "";
			if (!shortName.equals(node.getName())) {
				node.setShortName(shortName);
			}
			undo.add(() -> node.setShortName(was));
			for (FenceCall call : Statements.all(node, FenceMethod.class).stream().flatMap(m -> Statements.all(m, FenceCall.class).stream()).filter(c -> c.getDevice() == device).toList()) {
				call.setDevice(one);
				undo.add(() -> call.setDevice(device));
			}
			int at = design.getStatements().indexOf(device);
			design.getStatements().remove(device);
			undo.add(() -> design.getStatements().add(at, device));
		}
		return () -> undo.reversed().forEach(Runnable::run);
	}
}
