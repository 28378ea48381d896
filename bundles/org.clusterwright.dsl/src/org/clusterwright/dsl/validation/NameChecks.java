package org.clusterwright.dsl.validation;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import org.clusterwright.model.design.Block;
import org.clusterwright.model.design.Bond;
import org.clusterwright.model.design.Bonds;
import org.clusterwright.model.design.DesignPackage;
import org.clusterwright.model.design.FailoverDomain;
import org.clusterwright.model.design.FenceMethod;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.design.Network;
import org.clusterwright.model.design.Node;
import org.clusterwright.model.design.ResourceStatement;
import org.clusterwright.model.design.Section;
import org.clusterwright.model.design.ServiceResource;
import org.clusterwright.model.design.Setting;
import org.clusterwright.model.design.Statement;
import org.clusterwright.model.edit.Names;
import org.clusterwright.model.effective.Settings;
import org.clusterwright.model.findings.Arg;
import org.clusterwright.model.findings.Code;
import org.clusterwright.model.findings.Severity;
import org.eclipse.emf.ecore.EObject;
import org.eclipse.xtext.validation.Check;

/** Names: what they may hold, and that one name means one thing of a kind. */
public class NameChecks extends DslChecks {
	private static final Set<String> LABELED_TYPES = Set.of("lvm", "fs", "clusterfs", "netfs", "nfsexport", "nfsclient");

	@Check
	public void nameIsSafe(Named element) {
		// IDs are checked in the finished CIB.
		String name = element instanceof ResourceStatement ? null : element.getName();
		if (name != null && name.isBlank()) {
			report(Code.EMPTY_NAME, element, DesignPackage.Literals.NAMED__NAME, Wording.kind(element.eClass()));
		} else if (name != null && !Names.isSafe(element, name.contains(" ") && isOnlyALabel(element) ? name.replaceAll("(?<=\\S) (?=\\S)", "_") : name)) {
			report(Code.UNSAFE_NAME, element, DesignPackage.Literals.NAMED__NAME, name.replaceAll("[\\x00-\\x1f\\x7f]", "?"));
		}
	}

	/** These names never become paths, so they may contain spaces, as luci allows. */
	private static boolean isOnlyALabel(Named element) {
		return element instanceof FenceMethod || element instanceof FailoverDomain || LABELED_TYPES.contains(Names.variant(element));
	}

	@Check
	public void unameNamesOneMachine(Node node) {
		Settings.text(node, "uname").ifPresent(uname -> {
			boolean taken = effective(node).nodes().stream().anyMatch(n -> n.design() != node && n.uname().value().equals(uname.value()));
			if (taken || !Names.isSafe(node, uname.value())) {
				reportValue(Code.BAD_VALUE, Severity.ERROR, uname, node, Arg.of("parameter", "uname"), taken ? "another node has the same host name" : "not a valid host name");
			}
		});
		Settings.text(node, "system-name").filter(name -> !Names.isSafe(node, name.value()))
				.ifPresent(name -> reportValue(Code.BAD_VALUE, Severity.ERROR, name, node,
						Arg.of("parameter", "system-name"), "not a valid host name"));
	}

	/** Sections too: a second {@code totem} block would be two answers to one question. */
	@Check
	public void namesAreUniqueInTheirBlock(Block block) {
		Map<String, List<Named>> seen = new HashMap<>();
		for (Statement statement : block.getStatements()) {
			if (statement instanceof Named named && !(statement instanceof ServiceResource || statement instanceof ResourceStatement)) {
				add(seen, named);
			}
			if (statement instanceof Network network && network.getBridge() != null) {
				add(seen, network.getBridge());
			}
			if (statement instanceof Bonds bonds) {
				for (Bond bond : bonds.getBonds()) {
					add(seen, bond);
				}
			}
		}
		for (List<Named> same : seen.values()) {
			if (same.size() > 1) {
				same.forEach(n -> report(Code.DUPLICATE_NAME, n, DesignPackage.Literals.NAMED__NAME, kind(n), n.getName()));
			}
		}
	}

	@Check
	public void parametersAreWrittenOnce(Block block) {
		Map<String, List<Setting>> seen = new HashMap<>();
		for (Statement statement : block.getStatements()) {
			if (statement instanceof Setting setting && setting.getKey() != null) {
				seen.computeIfAbsent(setting.getKey(), k -> new ArrayList<>()).add(setting);
			}
		}
		for (List<Setting> same : seen.values()) {
			if (same.size() > 1) {
				same.forEach(s -> report(Code.DUPLICATE_PARAMETER, s, DesignPackage.Literals.SETTING__KEY, s.getKey()));
			}
		}
	}

	private static void add(Map<String, List<Named>> seen, Named element) {
		if (element.getName() != null) {
			seen.computeIfAbsent(kind(element) + " " + Names.variant(element) + " " + element.getName(), k -> new ArrayList<>()).add(element);
		}
	}

	private static String kind(EObject element) {
		return element instanceof Section ? "section" : Wording.kind(element.eClass());
	}
}
