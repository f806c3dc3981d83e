#include "apps/node/backup/offsite/bucket_store.hpp"

#include "actors/buckets/s3_client.hpp"
#include "apps/node/wiring/files/bucket_client.hpp"
#include "messages/basics/try.hpp"

#include <algorithm>
#include <chrono>
#include <thread>
#include <utility>

namespace jindou::app::offsite {

namespace {

using actors::http::listed_object;
using actors::http::s3_client;

/// An object of 16 MiB may take an hour, as long as bytes move.
constexpr std::chrono::seconds offsite_request_time_max{3'600};
constexpr std::chrono::seconds offsite_silence_max{20};

/// Somebody else may have hidden an object by mistake. It can be brought back
/// for this long.
constexpr std::chrono::days hidden_object_life{7};
constexpr std::chrono::days version_sweep_interval{1};

bool wait_unless_cancelled(std::chrono::milliseconds pause,
                           const storage::offsite::cancel_check& is_cancelled) {
  constexpr std::chrono::milliseconds step{50};
  for (; !is_cancelled || !is_cancelled(); pause -= step) {
    if (pause.count() <= 0)
      return true;
    std::this_thread::sleep_for(std::min(pause, step));
  }
  return false;
}

class bucket_objects final : public storage::offsite::object_store {
public:
  bucket_objects(const actors::http::bucket_access& bucket,
                 const storage::offsite::offsite_access& access,
                 storage::offsite::cancel_check is_cancelled)
      : watch_(access.watch),
        limits_{offsite_request_time_max, offsite_silence_max,
                storage::offsite::object_bytes_max, std::move(is_cancelled)},
        client_(bucket, "backup.url",
                {[this](const auto& x) { return connection_.send(x, limits_); },
                 std::chrono::system_clock::now, access.patience,
                 [this](auto pause) {
                   return wait_unless_cancelled(pause, limits_.is_cancelled);
                 }}) {
    // nop
  }

  storage::result<void> put(const std::string& name,
                            std::string body) override {
    return noted(client_.put(name, std::move(body)));
  }

  storage::result<std::string> get(const std::string& name) override {
    auto got = client_.get(name);
    if (!got)
      return storage::offsite::failure(storage::fault::io, got.error());
    if (!*got)
      return storage::offsite::failure(storage::fault::not_found,
                                       "the object " + name + " is missing");
    return **std::move(got);
  }

  storage::result<void> list(const std::string& folder,
                             const visitor& each) override {
    return noted(client_.list(
      folder, [&each](const listed_object& x) { each(x.key, x.bytes); }));
  }

  storage::result<void> remove(const std::string& name) override {
    const auto done = client_.remove(name);
    if (!done)
      return storage::offsite::failure(storage::fault::io, done.error());
    if (!client_.is_versioned())
      return {};
    return remove_versions(name,
                           [&name](const auto& x) { return x.key == name; });
  }

  /// It finds the versions that an interruption or an earlier release has left.
  storage::result<void>
  maintain(const std::vector<std::string>& own_folders) override {
    const auto now = std::chrono::system_clock::now();
    if (!watch_->is_versioned || own_folders.empty()
        || std::chrono::abs(now - swept_) < version_sweep_interval)
      return {};
    const auto is_old = [now](const listed_object& x) {
      return x.modified && *x.modified + hidden_object_life < now;
    };
    for (const auto& folder : own_folders)
      TRY(remove_versions(folder, is_old));
    swept_ = now;
    return {};
  }

private:
  storage::result<void> noted(const s3_client::outcome<void>& done) const {
    if (client_.is_versioned())
      watch_->is_versioned = true;
    return done ? storage::result<void>{}
                : storage::offsite::failure(storage::fault::io, done.error());
  }

  storage::result<void>
  remove_versions(const std::string& prefix,
                  const s3_client::version_filter& which) {
    using actors::http::version_removal;
    const auto done = client_.remove_versions(prefix, which);
    if (!done)
      return storage::offsite::failure(storage::fault::io, done.error());
    if (*done != version_removal::none_found)
      watch_->keeps_versions = *done == version_removal::forbidden;
    return {};
  }

  std::shared_ptr<storage::offsite::store_watch> watch_;
  request_limits limits_;
  bucket_connection connection_;
  s3_client client_;
  std::chrono::system_clock::time_point swept_;
};

} // namespace

std::unique_ptr<storage::offsite::object_store>
bucket_store(const actors::http::bucket_access& bucket,
             const storage::offsite::offsite_access& access,
             storage::offsite::cancel_check is_cancelled) {
  return std::make_unique<bucket_objects>(bucket, access,
                                          std::move(is_cancelled));
}

} // namespace jindou::app::offsite
