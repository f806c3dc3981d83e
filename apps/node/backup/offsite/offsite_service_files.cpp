// How the `offsite_service` uploads the files that the log names.

#include "apps/node/backup/offsite/offsite_service.hpp"

#include <algorithm>
#include <chrono>
#include <memory>
#include <utility>

namespace jindou::app::offsite {

namespace {

constexpr std::size_t files_per_job = 20;

/// A stop waits this long for the files, after the log.
constexpr std::chrono::seconds last_files_time_max{3};

} // namespace

actors::waiting<void> offsite_service::run_files() {
  while (!context_.stop_token().stop_requested()) {
    const auto of = chain_ && !chain_->waiting.empty() ? chain_ : nullptr;
    storage::result<void> done;
    if (of)
      done = co_await upload_files(of);
    if (of || file_failures_.count > 0)
      note(file_failures_, done, of && of->files.done() > 0);
    co_await context_.sleep_for(of ? file_failures_.pause() : poll_interval);
  }
}

actors::waiting<storage::result<void>>
offsite_service::upload_files(std::shared_ptr<running_chain> of) {
  std::vector<storage::offsite::arrived_file> some;
  for (std::size_t i = 0; i < std::min(of->waiting.size(), files_per_job); ++i)
    some.push_back(of->waiting[i].file);
  auto job = [of, some, folders = file_folders()](const std::stop_token&) {
    return of->files.upload(some, folders);
  };
  auto done = co_await context_.run_blocking(std::move(job));
  of->drop_finished_files();
  co_return of == chain_ ? done : storage::result<void>{};
}

/// The stop has cancelled the uploader of the chain, so this uses another one.
actors::waiting<storage::result<void>>
offsite_service::upload_last_files() const {
  const auto is_late = [end = clock::now() + last_files_time_max] {
    return clock::now() >= end;
  };
  const auto uploader = std::make_shared<storage::offsite::file_uploader>(
    storage::offsite::archive{parts_.access, is_late}, parts_.data_uuid,
    local_history_of(chain_->history).folder);
  uploader->skip_listing();
  std::vector<storage::offsite::arrived_file> all;
  all.reserve(chain_->waiting.size());
  for (const auto& x : chain_->waiting)
    all.push_back(x.file);
  return context_.run_blocking(
    [uploader, files = std::move(all), folders = file_folders()](
      const std::stop_token&) { return uploader->upload(files, folders); });
}

} // namespace jindou::app::offsite
