package org.clusterwright.tests.nativeedit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import org.clusterwright.core.editing.nativeedit.EditableDesign;
import org.clusterwright.core.editing.nativeedit.NativeEdit;
import org.clusterwright.core.editing.nativeedit.NativeEdit.Proposal;
import org.clusterwright.core.editing.nativeedit.NativeEdit.Refused;
import org.clusterwright.core.output.plan.Plan;
import org.clusterwright.core.output.plan.Planner;
import org.clusterwright.formats.NativeFile;
import org.clusterwright.tests.Designs;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What edits of the storage files and steps become in the design. */
class StorageEditTest {
	private static final String TEXT = Designs.tutorial().replace("volume vm0002_1 rest", "volume logs 1GiB gfs2 logs mount /logs { mounted-by init }\n        volume vm0002_1 rest")
			.replace("quorum two-node", "quorum two-node\n    lvm { retain-days 9 }");
	private static final EditableDesign DESIGN = new EditableDesign(Designs.LANGUAGE, TEXT);
	private static final Plan PLAN = plan(TEXT);

	/** An edit is proposed, offered with the lines that follow from it, or refused. The last column is part of the new design or of the reason; ^ is a line break. */
	@ParameterizedTest
	@CsvSource(delimiter = '~', quoteCharacter = '`', textBlock = """
			global_common.conf ~ 20M ~ 30M ~ proposed ~ rate 30MiB/s
			global_common.conf ~ 20M ~ 30000 ~ proposed ~ option rate 30000
			global_common.conf ~ 300; ~ 600; ~ proposed ~ wfc-timeout 600s
			global_common.conf ~ yes; ~ no; ~ proposed ~ usage-count no
			global_common.conf ~ discard-secondary ~ consensus ~ proposed ~ one-primary consensus
			global_common.conf ~ /sbin/obliterate-peer.sh ~ /usr/lib/drbd/rhcs_fence ~ proposed ~ fence-peer /usr/lib/drbd/rhcs_fence
			global_common.conf ~ 20M; ~ $0^\t\tverify-alg      md5; ~ proposed ~ verify-alg md5
			global_common.conf ~ 20M; ~ $0^verify-alg md5; ~ offered ~ verify-alg md5
			global_common.conf ~ .*local-io-error.*\\n ~ `` ~ proposed ~ leave-out local-io-error
			global_common.conf ~ .*degr-wfc-timeout.*\\n ~ `` ~ offered ~ startup { wfc-timeout 300s }
			global_common.conf ~ .*resource-and-stonith;\\n ~ `` ~ refused ~ resource-and-stonith
			global_common.conf ~ C; ~ A; ~ refused ~ protocol
			/drbd.conf ~ res"; ~ $0^include         "extra/*.conf"; ~ proposed ~ "extra/*.conf"
			/drbd.conf ~ .*res";\\n ~ `` ~ refused ~ no longer read /etc/drbd.d/r0.res
			lvm.conf.awk ~ "9" ~ "60" ~ proposed ~ retain-days 60
			lvm.conf.awk ~ .*retain_days.*\\n ~ `` ~ proposed ~ two-node^    fencing
			lvm.conf.awk ~ "9", ""\\) ~ $0^\twant("devices/issue_discards", "1", "") ~ proposed ~ option devices/issue_discards 1
			lvm.conf.awk ~ "\\[ ~ "[ \\\\"a|sdz|\\\\", ~ offered ~ filter "a|sdz|", "a|
			lvm.conf.awk ~ "3" ~ "1" ~ refused ~ locking
			lvm.conf.awk ~ .*global/locking_type.*\\n ~ `` ~ refused ~ clvmd
			partition-sda.sh ~ (make 5 .*) 134746111 ~ $1 155717631 ~ offered ~ partition 5 logical 30GiB // shared GFS2
			partition-sda.sh ~ (want 7) 555762816 ~ $1 555763712 ~ offered ~ partition 7 logical rest at 555763712
			partition-sda.sh ~ make 7 .* ~ $0^type_of 7 da ~ proposed ~ type da
			partition-sda.sh ~ sectors=976773168 ~ sectors=1953525168 ~ offered ~ disk sda 1953525168 sectors
			partition-sda.sh ~ (want 7) 555762816 ~ $1 92803072 ~ refused ~ overlap
			lvm-2-create.sh ~ -L 10g ~ -L 15g ~ proposed ~ volume lv_shared 15GiB
			lvm-2-create.sh ~ -L 10g ~ -L 15G ~ offered ~ volume lv_shared 15GiB
			lvm-2-create.sh ~ -L 10g ~ -l 80%VG -C y ~ proposed ~ volume lv_shared 80% of group
			lvm-2-create.sh ~ -c y ~ -c y -s 8192k ~ proposed ~ extent-size 8MiB
			lvm-2-create.sh ~ -L 10g ~ -L 90g ~ refused ~ shared-vg0
			lvm-2-create.sh ~ -n lv_shared ~ -n other ~ refused ~ in the design
			volumes-1-mkfs.sh ~ -j 2 ~ -j 3 -J 64 ~ proposed ~ journal-size 64MiB
			volumes-2-mount.sh ~ rw,suid\\S* ~ defaults,noatime ~ proposed ~ mount-options defaults, noatime
			volumes-2-mount.sh ~ /logs gfs2 ~ /srv/logs gfs2 ~ offered ~ mount /srv/logs
			""")
	void edit(String name, String pattern, String replacement, String outcome, String expected) {
		NativeFile file = file(PLAN, name);
		String edited = file.content().text().replaceFirst(pattern, replacement.replace('^', '\n'));
		NativeEdit edit = DESIGN.propose("an-node01", file.path(), edited);
		if (edit instanceof Refused refused) {
			assertEquals(outcome, refused.offers().isEmpty() ? "refused" : "offered", refused.reason());
			String result = refused.offers().isEmpty() ? refused.reason() : refused.offers().get(0).proposal().design();
			assertTrue(result.contains(expected), result);
		} else {
			String design = assertInstanceOf(Proposal.class, edit).design();
			assertEquals(outcome, "proposed");
			assertTrue(design.contains(expected.replace('^', '\n')), design);
			assertEquals(edited, file(plan(design), name).content().text());
		}
	}

	@Test
	void anImportedLayoutIsEditableToo() {
		String text = Designs.tutorial().replace("protocol C", "file /etc/drbd.conf  layout device-per-host, explicit-minor, address-family");
		NativeFile file = file(plan(text), "/drbd.conf");
		String edited = file.content().text().replace(":7791", ":7800").replace("drbd1 minor 1", "drbd7 minor 7").replace("20M", "40M");
		NativeEdit edit = new EditableDesign(Designs.LANGUAGE, text).propose("an-node01", file.path(), edited);
		assertEquals(edited, file(plan(assertInstanceOf(Proposal.class, edit, edit.toString()).design()), "/drbd.conf").content().text());
	}

	private static Plan plan(String design) {
		return (Plan) new Planner().plan(Designs.effective(design), List.of());
	}

	private static NativeFile file(Plan plan, String name) {
		return plan.trees().get(0).files().stream().filter(f -> f.path().text().endsWith(name)).findFirst().orElseThrow();
	}
}
