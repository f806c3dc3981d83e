#include "apps/node/backup/restore/backup_catalog.hpp"

#include "apps/node/backup/restore/open_source.hpp"
#include "apps/node/commands/command_output.hpp"
#include "apps/node/start/store_fault.hpp"
#include "messages/basics/try.hpp"
#include "messages/text/visible_text.hpp"

#include <chrono>
#include <cstdio>
#include <utility>

namespace jindou::app {

backup_catalog::backup_catalog(std::unique_ptr<storage::backup_source> source,
                               storage::span_choice spans)
    : source_(std::move(source)), spans_(std::move(spans)) {
  // nop
}

result<backup_catalog, start_error>
backup_catalog::open(const configs::options& chosen,
                     const std::string& address) {
  TRY(source, open_backup_source(chosen, address));
  auto all = source->spans();
  backup_catalog res{
    std::move(source),
    storage::span_choice{all ? std::move(*all)
                             : std::vector<storage::restorable_span>{}}};
  res.report_damage();
  if (!all)
    return restore_fault(all.error());
  auto remains = res.source_->remains();
  if (!remains)
    return restore_fault(remains.error());
  res.address_ = source_address(chosen, address);
  res.remains_ = *std::move(remains);
  return res;
}

int backup_catalog::reject(const std::string& why) const {
  const auto code = complain(why);
  std::fputs(spans_.table().c_str(), stderr);
  return code;
}

storage::result<storage::fetched_history>
backup_catalog::fetch(const storage::chosen_moment& x,
                      const storage::store_restore& job,
                      const storage::progress_fun& progress) {
  TRY(folder, job.download_folder());
  auto res = source_->fetch(x.span, x.until_ms, folder, progress);
  report_damage();
  return res;
}

bool backup_catalog::report_damage() {
  for (const auto all = source_->damage(); reported_ < all.size(); ++reported_)
    complain("left out, because it is missing or corrupt: "
             + visible(all[reported_]));
  return reported_ != 0;
}

storage::wanted_moment wanted_moment_of(const configs::options& chosen) {
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  return {chosen.maintenance.restore_until_ms, chosen.maintenance.history,
          static_cast<std::uint64_t>(now / std::chrono::milliseconds{1})};
}

storage::restore_source restore_source_of(const storage::fetched_history& x,
                                          const storage::chosen_moment& moment,
                                          const configs::options& chosen) {
  storage::restore_source res{.backup_dir = x.base_dir,
                              .secrets_dir = x.secrets_dir};
  if (!x.log_dir.empty())
    res.log = {x.log_dir, moment.until_ms, window_of(chosen)};
  return res;
}

start_error restore_fault(const storage::error& x) {
  return {store_fault("", x).code, visible(words_of(x))};
}

int complain_of_restore(const storage::error& x) {
  const auto why = restore_fault(x);
  return complain(why.text, why.code);
}

} // namespace jindou::app
