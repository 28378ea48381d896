package org.clusterwright.tests.start;

import static org.clusterwright.tests.Sample.assertHas;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

import org.clusterwright.core.editing.start.NewDesign;
import org.clusterwright.core.editing.start.NewDesignReview;
import org.clusterwright.model.effective.Effective;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A new design neither loses nor exposes data, and shares no identity with another. */
class SafeChoicesTest {
	private static final Pattern IDENTITY = Pattern
			.compile("(?<=uuid |scsi-sn | iqn )\\S+|52:54:00\\S+");

	private static NewDesignReview review(String words) {
		Map<String, String> answers = new HashMap<>(Map.of("stack", "debian13"));
		for (String word : words.split(" ")) {
			answers.put(word.split("=", 2)[0], word.split("=", 2)[1]);
		}
		return NewDesignReview.of(new NewDesign(answers), Designs.LANGUAGE, () -> false);
	}

	private static String text(String words) {
		NewDesignReview review = review(words);
		assertFalse(review.hasErrors(), () -> review.remarks().getFirst().withPath());
		return review.text();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			template=service unit=memcached                              | 192.168.10.0/24
			template=service unit=memcached address=2001:db8::50         | 2001:db8::/64
			template=service unit=own tcp-ports=7000                     | 192.168.10.0/24
			template=custom                                              | 192.168.10.0/24
			template=custom unit=redis-server                            | 192.168.10.0/24
			template=iscsi                                               | 192.168.10.0/24
			template=apache also=stateless unit2=memcached               | 192.168.10.0/24
			template=haproxy proxy-ports=5432                            | 192.168.10.0/24
			template=haproxy                                             |
			template=service                                             |
			template=custom unit=nginx                                   |
			template=apache                                              |
			""")
	void onlyTheLanReachesAServerOfData(String words, String clients) {
		assertEquals(clients == null ? List.of() : List.of(clients), Designs.effective(text(words)).services().all()
				.getLast().clients().stream().map(Effective::value).toList());
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			unit=redis-server           | /var/lib/redis
			unit=mysql.service          | /var/lib/mysql
			unit=postgresql stack=el9   | /var/lib/pgsql
			unit=postgresql@17-main     | /var/lib/postgresql
			unit=dovecot                | /var/mail
			unit=own                    | /srv/app
			""")
	void aDatabaseGetsTheDiskWhereItKeepsItsData(String words, String point) {
		assertHas(text("template=custom " + words), "mountpoint " + point + "\n");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			template=service unit=mariadb                      | unit       | template with a disk: mariadb
			template=service unit=mysqld stack=rhcs3           | unit       | template with a disk: mariadb
			template=service unit=smbd                         | unit       | or custom
			template=service unit=smb stack=el9                | unit       | or custom
			template=service unit=smb stack=rhcs3              | unit       | local-path=/srv/samba
			template=service unit=vsftpd                       | unit       | or custom
			template=service unit=dovecot stack=debian12       | unit       | or custom
			template=service unit=redis-server local-path=/tmp | unit       | local-path=/var/lib/redis
			template=custom storage=none unit=redis-server     | unit       | Choose drbd or san
			template=nfs also=stateless unit2=mariadb          | unit2      | Choose custom
			template=custom unit=mariadb mountpoint=/srv/db    | mountpoint | Enter /var/lib/mysql
			""")
	void aDatabaseWithoutItsDiskIsRefused(String words, String question, String advice) {
		NewDesignReview review = review(words);
		assertTrue(review.hasErrors());
		assertEquals(question, review.remarks().getFirst().question().orElseThrow().id());
		assertHas(review.remarks().getFirst().message(), "would stay behind", advice);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			template=service unit=redis-server local-path=/var/lib/redis       | local-path /var/lib/redis
			template=service unit=smbd shared-path=/srv/a,/srv/b               | shared-path /srv/a, /srv/b
			template=nfs also=stateless unit2=redis-server local-path2=/var/lib | local-path /var/lib
			template=service unit=smb stack=rhcs3 shared-path=/srv/a           | shared-path /srv/a
			template=service unit=shop                                         | a failover leaves them behind
			""")
	void aServiceWithoutADiskSaysWhatBecomesOfItsData(String words, String expected) {
		assertHas(text(words), expected);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			template=custom unit=rabbitmq-server | 5672
			template=custom unit=minio           | 9000
			template=service unit=pgbouncer      | 6432
			template=custom unit=own             | 8080
			template=custom unit=redis-server    |
			template=custom unit=isc-dhcp-server |
			""")
	void theProposedPortsFollowTheUnit(String words, String port) {
		assertEquals(port == null ? List.of() : List.of(port), Designs.effective(text(words)).services().all()
				.getLast().setup("tcp-ports").stream().map(Effective::value).toList());
	}

	@ParameterizedTest
	@CsvSource({ "template=iscsi, 2", "template=guests, 4", "template=gfs2 stack=rhcs3 guests=3, 6" })
	void identitiesDependOnlyOnTheSeed(String words, int count) {
		List<String> first = identities(words + " seed=a");
		assertEquals(count, first.size(), first::toString);
		assertEquals(first, identities(words + " seed=a timezone=UTC"));
		assertTrue(Collections.disjoint(first, identities(words + " seed=b")));
	}

	private static List<String> identities(String words) {
		return IDENTITY.matcher(text(words)).results().map(found -> found.group()).distinct().toList();
	}
}
