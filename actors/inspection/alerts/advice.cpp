#include "actors/inspection/alerts/advice.hpp"

#include "actors/inspection/port/merged_table.hpp"

#include <algorithm>
#include <utility>

namespace jindou::actors::inspection {

namespace {

/// The console has its own texts, which refer to its pages.
constexpr std::pair<std::string_view, std::string_view> alert_advice[]{
  {"NodeSilent",
   "Check the machine and its network, and start the node. If its data is "
   "lost, run `member replace`. Do not stop another member."},
  {"NodeNotReady", "Wait if the node is starting or catching up. Otherwise run "
                   "`links` and `recent warnings`."},
  {"NodeJoining", "Start the new node with an empty data directory, and wait "
                  "until it has caught up."},
  {"DiskFull", "Free some disk space, or enlarge the disk. The node then "
               "continues by itself."},
  {"GroupsDamaged", "Check the disk. A cluster member rebuilds the groups by "
                    "itself. Restore a single node from a backup."},
  {"JindouEventsSlow", "Run `pools user` or `pools channel` to find the slow "
                       "handler. If it is `replicate`, check the disk."},
  {"JindouHandlerErrors", "Run `recent warnings` to see the errors."},
  {"JindouQueueFull",
   "Run `top` to find the actor, and slow its senders down."},
  {"JindouQueueFilling",
   "Run `top` to find the actor, and `queue` to see what it waits for."},
  {"JindouRateDropped", "Check the network, the proxy and the other nodes."},
  {"JindouMemberMissing", "Run `links` to see the reason, and bring the member "
                          "back. Do not stop another member."},
  {"JindouMemberUnstable",
   "Check the network of that member, and search its log for restarts."},
  {"JindouMemberJobStuck",
   "Remove the cause that `member list` shows, or run `member cancel`."},
  {"JindouNodeLagging", "Run `lag`. If the entries are unwritten, check the "
                        "disk and the network. Otherwise check the CPU."},
  {"JindouClockAhead", "Fix the time synchronisation of that machine."},
  {"JindouClockOffset", "Fix the time synchronisation of that machine."},
  {"JindouGroupsLeaderless",
   "Run `links`. A majority of the members must be running and connected."},
  {"JindouReplicasDiffer", "Check the machine that `[digest-differs]` in the "
                           "log names, and report a bug."},
  {"JindouOptionsDiffer", "Give the option the same value on all members."},
  {"JindouJwtFetchFailing", "Check the identity provider. `[jwt-keys-failed]` "
                            "in the log has the cause."},
  {"JindouJwtKeysDiffer",
   "Give all members the same keys, and send SIGHUP to each of them."},
  {"JindouCertificateExpiring",
   "Renew the certificate in the file that the option names."},
  {"JindouUpgradeNotFinalized", "Run `upgrade finalize` when you no longer "
                                "need to go back to the previous release."},
  {"JindouMessagesDamaged",
   "Check the disk. A cluster member fetches good copies by itself. A single "
   "node needs a backup for them."},
  {"JindouDiskHanging",
   "Read the kernel log with `journalctl -k`, and check the disk."},
  {"JindouRetentionHeld",
   "Run `nodes` and `webhooks`, and search the log for `[retention-paused]`."},
  {"JindouBackupMissing", "Run `backups`. Check the free space and the "
                          "permissions of the backup directory."},
  {"JindouBackupCommandFailed",
   "Read the output of the command, and remove the cause. The node runs the "
   "command again by itself."},
  {"JindouDiskFilling", "Enlarge the disk, or free some space. Old backups and "
                        "logs may be on the same disk."},
  {"JindouFilesFull",
   "Enlarge the disk, or free some space. Uploads then work again."},
  {"JindouFilesMissing",
   "Check that the disk of files.dir is mounted. Then run `jindou-node "
   "--restore-files` with the backup directory."},
  {"JindouFilesLost",
   "Check that the disk of files.dir is mounted. `jindou-node --check-files` "
   "lists the files. Look for them in your off-site backups."},
  {"JindouFileDeletionOff",
   "Set files.delete-url, and test it with `jindou-node --check-bucket`."},
  {"JindouFileDeletionPaused", "Run `files resume`, unless another running "
                               "service uses the same files."},
  {"JindouFileDeletionStuck", "Run `files`. If deletion is not paused, run "
                              "`recent warnings` to see why it fails."},
  {"JindouReportsWaiting",
   "Run `reports`, or open the page Reports of the console, and resolve them."},
  {"JindouPushFailing", "Run `events --event push_failed` to see the reason, "
                        "and check the options in [push] and the network."},
  {"JindouPushLate",
   "If the pushes wait for a provider, run `events --event push_failed` and "
   "check the network. If they wait for the node, run `busy`."},
  {"JindouThreadBusy",
   "Run `busy`. For an I/O thread, raise gateway.io-threads. Any other part "
   "needs less load, a faster core or a faster disk."},
  {"JindouServiceFailed", "Run `services` to see the error. The node restarts "
                          "the service by itself."},
  {"JindouServiceStuck", "Run `services`, and check the disk. Restart the node "
                         "if the service stays stuck."},
  {"JindouWebhookLagging",
   "Run `webhooks` to see the last failure, and check the back end."},
  {"JindouWebhookLosing",
   "Run `webhooks` to see the last failure, and check the back end."},
  {"JindouWebhookSkipped", "Fix the back end and run `webhooks resend all`, or "
                           "run `webhooks drop all`."},
};

} // namespace

std::string_view advice_for(std::string_view alert) {
  for (const auto& [name, text] : alert_advice)
    if (name == alert)
      return text;
  return {};
}

void group_alerts(table& x) {
  for (auto rest = x.rows.begin(); rest != x.rows.end();) {
    const auto name = cell_in(x, *rest, "alert");
    rest = std::stable_partition(rest, x.rows.end(), [&](const auto& row) {
      return cell_in(x, row, "alert") == name;
    });
    if (const auto advice = advice_for(name); !advice.empty())
      x.notes.push_back((name + ": ").append(advice));
  }
}

} // namespace jindou::actors::inspection
