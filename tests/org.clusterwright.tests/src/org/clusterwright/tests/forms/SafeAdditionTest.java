package org.clusterwright.tests.forms;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

import org.clusterwright.core.editing.forms.EditTrial;
import org.clusterwright.core.editing.forms.Entries;
import org.clusterwright.core.editing.forms.FormEdit;
import org.clusterwright.core.editing.forms.FormEdits;
import org.clusterwright.core.editing.properties.FormArea;
import org.clusterwright.dsl.ide.ElementPath;
import org.clusterwright.model.design.Named;
import org.clusterwright.model.effective.EffectiveGuest;
import org.clusterwright.tests.Designs;
import org.eclipse.xtext.EcoreUtil2;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is added neither loses nor exposes data, and shares no identity with another cluster. */
class SafeAdditionTest {
	private static final String SERVICE = Designs.read("examples/service.cluster");
	private static final String LAN = "192.168.10.0/24";
	private static final String LEAVE = "A failover leaves its data behind=Accept that";

	/** @param row the last element of this name is selected, if there is one */
	private static EditTrial trial(String text, String id, String row, String... pairs) {
		Map<String, String> typed = new HashMap<>();
		for (String pair : pairs) {
			typed.put(pair.split("=", 2)[0], pair.split("=", 2)[1]);
		}
		Optional<ElementPath> path = EcoreUtil2.getAllContentsOfType(Designs.effective(text).design(), Named.class)
				.stream().filter(one -> row.equals(one.getName())).reduce((_, next) -> next).map(ElementPath::of);
		FormEdit edit = FormEdits.of(FormArea.SERVICES).stream().filter(one -> one.id().equals(id)).findFirst()
				.orElseThrow();
		return EditTrial.of(Designs.LANGUAGE, text, edit, path, typed);
	}

	private static String added(EditTrial trial) {
		assertEquals(Optional.empty(), trial.refusal());
		return trial.text();
	}

	private static String type(String type) {
		return Entries.TYPE + "=" + type;
	}

	@ParameterizedTest
	@CsvSource({ "mariadb, /var/lib/mysql", "redis-server, /var/lib/redis" })
	void aDatabaseComesOnlyWithItsDiskAndItsClients(String server, String directory) {
		assertHas(trial(SERVICE, "add-service", "", "Server=" + server).refusal().orElseThrow(), directory,
				"Service with Disk");
		assertHas(trial(SERVICE, "add-serviceresource", "app", type("systemd"), "Unit=" + server, "Name=" + server)
				.refusal().orElseThrow(), directory, "Add > Volume");
		EditTrial trial = trial(SERVICE, "add-with-disk", "", "Server=" + server, "Size=1TB");
		assertHas(added(trial), "mountpoint " + directory, "clients " + LAN);
		assertEquals(List.of(), trial.errors());
	}

	@Test
	void aStoreGoesWithoutADiskOnlyIfTheUserAcceptsThat() {
		assertHas(trial(SERVICE, "add-service", "", "Server=smbd").refusal().orElseThrow(), "Service with Disk");
		EditTrial cache = trial(SERVICE, "add-service", "", "Server=redis-server", LEAVE);
		assertHas(added(cache), "local-path /var/lib/redis");
		assertEquals(List.of(), cache.errors());
	}

	@Test
	void aUnitGetsItsUsualPortsUnlessTheStackOpensThem() {
		assertHas(added(trial(SERVICE, "add-with-disk", "", "Server=rabbitmq-server", "Size=1TB")), "tcp-ports 5672");
		assertHas(added(trial(SERVICE, "add-service", "", "Server=pgbouncer", "TCP ports=7432")), "tcp-ports 7432");
		assertHas(trial(SERVICE, "add-service", "", "Server=pgbouncer", "TCP ports=all").refusal().orElseThrow(),
				"TCP ports: 'all'");
		assertFalse(added(trial(SERVICE, "add-service", "", "Server=memcached")).contains("tcp-ports"));
	}

	@Test
	void onlyADataServerGetsClients() {
		assertHas(added(trial(SERVICE, "add-service", "", "Server=memcached")), "clients " + LAN);
		assertHas(added(trial(SERVICE, "add-service", "", "Server=memcached", "Clients=10.1.0.0/16, 10.2.0.1")),
				"clients 10.1.0.0/16, 10.2.0.1");
		assertHas(trial(SERVICE, "add-service", "", "Server=memcached", "Clients=all").refusal().orElseThrow(),
				"Clients: 'all'");
		assertHas(added(trial(SERVICE, "add-resourcestatement", "", type("rsyncd"), LEAVE)), "clients=" + LAN);
		assertFalse(added(trial(SERVICE, "add-service", "", "Server=apache2")).contains("clients"));
	}

	@Test
	void replicationIsSynchronousWithThreeNodesAndAskedAboutWithTwo() {
		String three = SERVICE.replace("    service app", "    node node3 id 3\n    service app");
		assertHas(added(trial(three, "add-resourcestatement", "", type("ocf:heartbeat:pgsqlms"))),
				"may-lose-writes=no");
		String single = added(trial(SERVICE, "add-resourcestatement", "", type("redis"), "Name=cache"));
		assertHas(trial(single, "clone", "cache", "Type=promotable").errors().toString(), "can lose writes");
		EditTrial accepted = trial(single, "clone", "cache", "Type=promotable",
				"A failover may lose writes=Accept that");
		assertHas(added(accepted), "may-lose-writes=yes");
		assertEquals(List.of(), accepted.errors());
	}

	private static EffectiveGuest newGuest(String... pairs) {
		return Designs.effective(added(trial(Designs.read("examples/gfs2.cluster"), "add-guest", "", pairs))).guests()
				.all().getLast();
	}

	@Test
	void theSameAdditionGivesOtherIdentitiesUnlessItHasASeed() {
		EffectiveGuest one = newGuest();
		EffectiveGuest other = newGuest();
		assertNotEquals(one.uuid().value(), other.uuid().value());
		assertEquals(newGuest("seed=a").uuid().value(), newGuest("seed=a").uuid().value());
		assertNotEquals(newGuest("seed=a").nics().getFirst().mac().value(),
				newGuest("seed=b").nics().getFirst().mac().value());
	}

	@ParameterizedTest
	@CsvSource({ "add-resourcestatement, '', iSCSILogicalUnit, target_iqn",
			"add-serviceresource, iscsi, iSCSILogicalUnit, target-iqn",
			"add-serviceresource, iscsi, ocf:heartbeat:iSCSILogicalUnit, target_iqn" })
	void aLogicalUnitGetsItsOwnSerialNumber(String id, String row, String type, String key) {
		String target = Designs.read("examples/iscsi.cluster");
		String[] pairs = { type(type), key + "=iqn.2026-01.com.example:a", "lun=1", "path=/dev/drbd0" };
		assertNotEquals(added(trial(target, id, row, pairs)), added(trial(target, id, row, pairs)));
	}
}
