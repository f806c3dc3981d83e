// What uploads and downloads have in common: the address, the limits and the
// rejections.

#include "actors/chat/files/transfers/file_transfer.hpp"

#include "actors/basics/net/address_list.hpp"
#include "actors/basics/recording/upload_history.hpp"
#include "actors/basics/steady_ms.hpp"
#include "messages/basics/origins.hpp"
#include "messages/chat/files/file_keys.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <utility>

namespace jindou::actors::http {

namespace {

/// Returns the name under which an upload counts, or "" for the back end.
std::string uploader_of(std::string_view key) {
  static const auto of_system = files_prefix_of(well_known::system_uid);
  if (key.starts_with(of_system))
    return {};
  return std::string{key.substr(0, key.find('/'))};
}

} // namespace

file_transfer::file_transfer(http_connection& connection)
    : connection_(connection),
      service_(*connection.shared_.all.transfers),
      head_(connection.parser_->get()),
      counters_(*connection.shared_.options.counters),
      holder_{counted_network_of(connection.client_part().address)} {
  // nop
}

file_transfer::~file_transfer() {
  end_transfer();
}

waiting<bool> file_transfer::run(std::string_view key, std::string_view query) {
  using boost::beast::http::verb;
  connection_.unwatch();
  if (head_.method() == verb::options)
    co_return co_await answer_preflight();
  if (head_.method() == verb::put)
    grant_.kind = transfer_kind::upload;
  else if (head_.method() != verb::get && head_.method() != verb::head)
    co_return co_await reject(
      {405, "invalid_request", "the method must be GET or PUT"},
      "Allow: GET, HEAD, PUT, OPTIONS\r\n");
  const auto is_upload = grant_.kind == transfer_kind::upload;
  auto problem = check_address(key, query);
  if (!problem && is_upload)
    problem = check_length();
  if (!problem)
    problem = take_place();
  if (problem)
    co_return co_await reject(*problem);
  if (is_upload)
    co_return co_await upload();
  co_return co_await download();
}

file_transfer::outcome file_transfer::check_address(std::string_view key,
                                                    std::string_view query) {
  const auto& files = service_.files().given();
  if (file_store_of(files.config->files) != file_store::disk)
    return rejection{404, "not_found", "the files are in a bucket"};
  auto grant = grant_of(grant_.kind, key, query, files.secret);
  if (!grant && grant.error() == address_problem::invalid_key)
    return rejection{400, "invalid_key", "the path is not the key of a file"};
  if (!grant)
    return rejection{403, "invalid_signature",
                     "the signature does not match the address or the method"};
  grant_ = *std::move(grant);
  if (std::cmp_greater(files.now_ms() / 1'000, grant_.expires))
    return rejection{403, "address_expired",
                     "the address has expired. Ask for a new one"};
  return std::nullopt;
}

file_transfer::outcome file_transfer::take_place() {
  using shortage = transfer_places::shortage;
  constexpr auto limited = counter::file_transfers_limited;
  if (connection_.shared_.options.memory->note(download_step_bytes)
      == memory_gate::level::critical)
    return rejection{503, "unavailable", "busy", counter::memory_rejections};
  if (grant_.kind == transfer_kind::upload)
    holder_.user = uploader_of(grant_.key);
  else
    holder_.file = grant_.key;
  const auto lacking = service_.places()->enter(holder_);
  switch (lacking) {
  case shortage::of_user:
    return rejection{429, "resource_exhausted",
                     "the user has too many uploads in progress", limited};
  case shortage::of_address:
    return rejection{429, "resource_exhausted",
                     "the client has too many transfers in progress", limited};
  case shortage::of_file:
    return rejection{429, "resource_exhausted",
                     "the file has too many downloads in progress", limited};
  case shortage::of_node:
    return rejection{503, "unavailable",
                     "the server has too many transfers in progress", limited};
  case shortage::none:
    break;
  }
  has_place_ = true;
  return std::nullopt;
}

void file_transfer::end_transfer() {
  connection_.keeps_pace_ = nullptr;
  if (std::exchange(has_place_, false))
    service_.places()->leave(holder_);
}

/// Replaces the time limit of the connection until `end_transfer`.
void file_transfer::watch_pace(std::function<std::int64_t()> position) {
  const auto patience = connection_.shared_.options.times.body;
  const auto began = grant_.kind == transfer_kind::upload ? position() : 0;
  connection_.keeps_pace_
    = [this, moved = std::move(position),
       pace = transfer_pace{patience, began, steady_ms()}]() mutable {
        if (waits_for_disk_)
          pace.excuse(steady_ms());
        return pace.allows(moved(), steady_ms());
      };
  connection_.watch(std::min(patience, std::chrono::milliseconds{1'000}));
}

waiting<std::error_code>
file_transfer::on_disk(std::function<std::error_code()> work) {
  waits_for_disk_ = true;
  const auto res = co_await service_.on_disk(std::move(work));
  waits_for_disk_ = false;
  co_return res;
}

file_transfer::rejection file_transfer::disk_failure(std::string_view action,
                                                     std::error_code why) {
  service_.note_disk_error(action, why);
  return {500, "disk_error", "the disk of the server has failed",
          counter::file_transfers_failed};
}

/// With `Cache-Control` at the start, the connection adds no CORS headers.
std::string file_transfer::header_lines(std::string_view cache_control) const {
  auto res = fmt::format(
    "Cache-Control: {}\r\nVary: Origin\r\nContent-Security-Policy: sandbox "
    "allow-same-origin; default-src 'none'; media-src 'self'\r\n",
    cache_control);
  const auto origin
    = allowed_origin(connection_.shared_.options.config->client_api.origins,
                     head_[boost::beast::http::field::origin]);
  if (origin.empty())
    return res;
  res.append("Access-Control-Allow-Origin: ").append(origin).append("\r\n");
  if (head_.method() == boost::beast::http::verb::options)
    return res
           + "Access-Control-Allow-Methods: GET, HEAD, PUT\r\n"
             "Access-Control-Allow-Headers: Content-Type, If-None-Match, "
             "If-Range, Range\r\nAccess-Control-Max-Age: 7200\r\n";
  return res
         + "Access-Control-Expose-Headers: Accept-Ranges, Content-Disposition, "
           "Content-Range, ETag, Retry-After\r\n";
}

/// An unread body would be taken for the next request.
bool file_transfer::can_keep_alive() const {
  return connection_.parser_->keep_alive() && connection_.parser_->is_done()
         && !connection_.shared_.stopping;
}

/// It ignores the address, so that a page can read why its request has failed.
waiting<bool> file_transfer::answer_preflight() {
  co_await service_.slow_down_flood(holder_.address);
  http_answer res{204, "", {}};
  res.header_lines = header_lines("no-store");
  co_return co_await connection_.write(std::move(res), can_keep_alive());
}

waiting<bool> file_transfer::reject(rejection why, std::string more_lines) {
  end_transfer();
  connection_.unwatch();
  counters_.add(why.counted);
  // The key is set only by a valid signature, so nobody can blame another user.
  if (grant_.kind == transfer_kind::upload && !grant_.key.empty())
    record_failed_transfer(*connection_.shared_.options.user_events, grant_.key,
                           static_cast<std::uint16_t>(why.status), why.code);
  co_await service_.slow_down_flood(holder_.address);
  const auto outcome = error_outcome_of(is_temporary_status(why.status),
                                        grant_.kind == transfer_kind::upload
                                          && why.status >= 500);
  http_answer res{
    why.status,
    fmt::format(R"({{"status":{},"code":"{}","msg":"{}","outcome":"{}"}})",
                why.status, why.code, why.text, to_string(outcome))};
  res.header_lines = header_lines("no-store") + more_lines;
  if (why.status == 429 || why.status == 503)
    res.header_lines += "Retry-After: 1\r\n";
  const auto keep_alive = can_keep_alive();
  // A browser reads the response only after it has sent the whole file.
  if (grant_.kind == transfer_kind::upload && !keep_alive && why.status != 408)
    connection_.rejected_upload_bytes_ = std::max(
      grant_.size, connection_.shared_.options.config->files.bytes_max);
  co_return co_await connection_.write(std::move(res), keep_alive);
}

} // namespace jindou::actors::http
