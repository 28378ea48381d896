package org.clusterwright.tests.apply;

import static org.clusterwright.tests.apply.Refusals.obstacles;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.clusterwright.apply.state.Design;
import org.clusterwright.apply.state.Skip;
import org.clusterwright.apply.step.Action;
import org.clusterwright.apply.step.ChangePlan;
import org.clusterwright.apply.step.ShellActions;
import org.clusterwright.apply.step.Step;
import org.clusterwright.apply.step.StepKind;
import org.clusterwright.formats.setup.PackageStep;
import org.clusterwright.model.effective.RequiredPackage;
import org.clusterwright.model.stack.pacemaker.Distribution;
import org.clusterwright.tests.StartsPrograms;
import org.clusterwright.tests.Tool;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The package steps and plan's search for packages, with the real dnf and apt and small local repositories. */
@StartsPrograms
class RepositoriesTest {
	@TempDir
	Path root;

	private static List<String> names(Design design) {
		return design.cluster().packages().stream().map(RequiredPackage::name).toList();
	}

	private String repository(String id, int enabled) {
		return "[%1$s]\nname=%1$s\nbaseurl=file://%2$s/%1$s\ngpgcheck=0\nenabled=%3$d\n".formatted(id, root, enabled);
	}

	/** As on a stock EL: High Availability is off, and ELRepo comes with a package. */
	private void makeRpms(PrivateNode node) throws IOException {
		StringBuilder spec = new StringBuilder("Name: elrepo-release\nVersion: 1\nRelease: 1\nSummary: x\nLicense: x\n"
				+ "BuildArch: noarch\n%description\n%install\ninstall -D ~/elrepo.repo "
				+ "%{buildroot}/etc/yum.repos.d/elrepo.repo\n%files\n/etc/yum.repos.d/elrepo.repo\n");
		Stream.concat(names(node.design()).stream(), Stream.of("dnf-plugins-core")).forEach(name -> spec.append(
				"%%package -n %1$s\nSummary: x\nProvides: %2$s\n%%description -n %1$s\n%%files -n %1$s\n"
						.formatted(name.replace("telnet", "other-name"), name)));
		node.write("/all.spec", spec.toString());
		node.write("/elrepo.repo", repository("elrepo", 1));
		node.write("/etc/yum.repos.d/el.repo", repository("base", 1) + repository("highavailability", 0));
		node.write("/etc/dnf/dnf.conf", "[main]\npluginpath=/etc/dnf/code\n");
		node.write("/etc/dnf/vars/releasever", "9\n");
		node.run("""
				set -e; cd; mkdir /etc/dnf/aliases.d /etc/dnf/code
				cp /usr/lib/python3/dist-packages/dnf-plugins/config_manager.py /etc/dnf/code
				# This keeps Python from caching the plugin there, which would count as a change to the node.
				touch /etc/dnf/code/__pycache__
				rpm --initdb; rpmbuild --quiet -bb all.spec
				mv rpmbuild/RPMS/noarch base; mkdir highavailability elrepo
				mv base/pacemaker-* base/corosync-* highavailability; mv base/*drbd* elrepo
				for name in base highavailability elrepo; do createrepo_c -q --no-database $name; done
				""").assertOk();
	}

	@Test
	void dnfInstallsEverythingAfterTheCommandsThatThePlanGives() throws IOException {
		Stream.of("dnf", "rpmbuild", "createrepo_c").forEach(Tool::require);
		PrivateNode node = new PrivateNode(root, BuildStepsTest.example("nfs", "el9"));
		makeRpms(node);
		String refusal = String.join("\n", obstacles(() -> node.plan(Skip.SYSTEM)));
		assertTrue(refusal.startsWith("On node1 and node2, no enabled repository has corosync, pacemaker, kmod-drbd9x "
				+ "and drbd9x-utils."), refusal);
		assertTrue(refusal.contains("--set-enabled highavailability") && refusal.contains("install elrepo-release"));

		node.runStep("add-ons").assertOk();
		node.runStep("elrepo").assertOk();
		ChangePlan plan = node.plan(Skip.SYSTEM);
		assertEquals(List.of(), plan.obstacles());
		node.run("mv ~/elrepo ~/away").assertOk();
		assertTrue(obstacles(() -> node.plan(Skip.SYSTEM)).getFirst().contains("the package manager fails"));
		node.run("mv ~/away ~/elrepo").assertOk();
		Step install = plan.steps().stream().filter(step -> step.kind() == StepKind.PACKAGES).findFirst().orElseThrow();
		for (Action action : install.actions()) {
			if (action instanceof ShellActions.Run run) {
				node.run(run.commands()).assertOk();
			}
		}

		// Once nothing is missing, nothing starts dnf.
		node.standIn("dnf", "exit 1");
		assertTrue(node.runStep("packages").assertOk().output().contains("done already"));
		assertEquals(List.of(), node.plan(Skip.SYSTEM).obstacles());
	}

	private static void offer(PrivateNode node, Stream<String> names) throws IOException {
		node.write("/debs/Packages", names.map(name -> "Package: " + name + "\nVersion: 1\nArchitecture: all\n"
				+ "Filename: x.deb\nSize: 1\n\n").collect(Collectors.joining()));
	}

	@Test
	void aptIsAskedWithFreshListsAndKeepsItsOwn() throws IOException {
		Tool.require("apt-get");
		PrivateNode node = new PrivateNode(root, BuildStepsTest.example("nfs", "debian13"));
		node.run("mkdir -p /etc/apt/sources.list.d /etc/apt/preferences.d /var/lib/apt/lists /var/cache/apt");
		node.write("/var/lib/dpkg/status", "");
		node.write("/etc/resolv.conf", "nameserver 192.0.2.53\n");
		node.write("/etc/apt/sources.list", "deb [trusted=yes] copy:" + root + "/debs ./\n");
		node.write("/etc/apt/apt.conf.d/site", "APT::Sandbox::User root;\n"
				+ "APT::Update::Post-Invoke-Success { \"touch /var/lib/apt/stamp\"; };\n");
		offer(node, names(node.design()).stream());
		assertEquals(List.of(), node.plan(Skip.SYSTEM).obstacles());

		node.run(PackageStep.functions(Distribution.DEBIAN13) + "refresh_lists").assertOk();
		offer(node, names(node.design()).stream().filter(name -> !name.equals("pcs")));
		String refusal = String.join("\n", obstacles(() -> node.plan(Skip.SYSTEM)));
		assertTrue(refusal.startsWith("On node1 and node2, no enabled repository has pcs."), refusal);

		node.write("/etc/apt/sources.list", "deb cdrom:[Debian]/ trixie main\n");
		assertTrue(obstacles(() -> node.plan(Skip.SYSTEM)).getFirst().contains("cdrom"));
	}
}
