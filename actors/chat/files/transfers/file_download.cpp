// How a `file_transfer` sends a file.

#include "actors/chat/files/transfers/file_transfer.hpp"
#include "actors/http/server/send_buffer.hpp"

#include <boost/asio/post.hpp>
#include <boost/asio/use_awaitable.hpp>
#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <memory>
#include <utility>

namespace jindou::actors::http {

namespace {

/// Applies the conditions and the range of a request. Status 304 means that the
/// client has the file.
byte_range requested_part(const boost::beast::http::request_header<>& head,
                          const outgoing_file& file) {
  using boost::beast::http::field;
  const std::string_view known = head[field::if_none_match];
  if (known == "*"
      || (!known.empty() && known.find(file.entity_tag()) != known.npos))
    return {304, 0, 0};
  const std::string_view begun = head[field::if_range];
  if (!begun.empty() && begun != file.entity_tag())
    return {200, 0, file.size()};
  return range_of(head[field::range], file.size());
}

} // namespace

waiting<bool> file_transfer::download() {
  connection_.receiving_ = false;
  outgoing_file file{service_.files().given().folder, grant_.key};
  std::error_code ec;
  if (!file.open_cached())
    ec = co_await on_disk([&] { return file.open(); });
  if (ec == std::errc::no_such_file_or_directory)
    co_return co_await reject({404, "file_not_found", "the key has no file"});
  if (ec)
    co_return co_await reject(disk_failure("read", ec));
  auto part = requested_part(head_, file);
  if (part.status == 416)
    co_return co_await reject(
      {416, "invalid_range", "the range is beyond the end of the file"},
      fmt::format("Content-Range: bytes */{}\r\n", file.size()));
  const auto keep_alive = can_keep_alive();
  auto head = connection_.head_of(describe(file, part), keep_alive, part.size);
  if (head_.method() == boost::beast::http::verb::head)
    part.size = 0;
  if (!co_await send(file, part, std::move(head)))
    co_return false;
  end_transfer();
  if (!keep_alive)
    co_await connection_.linger();
  co_return keep_alive;
}

/// The type follows from the key, so an uploader cannot choose one that a
/// browser runs as a page.
http_answer file_transfer::describe(const outgoing_file& file,
                                    const byte_range& part) const {
  static const auto cache_control
    = fmt::format("private, max-age={}", download_period.count());
  http_answer res{part.status, "", served_type_of(grant_.key)};
  res.header_lines = header_lines(cache_control);
  res.header_lines += fmt::format(
    "Accept-Ranges: bytes\r\nETag: {}\r\nContent-Disposition: {}\r\n",
    file.entity_tag(), disposition_of(grant_.key, grant_.name));
  if (part.status == 206)
    res.header_lines
      += fmt::format("Content-Range: bytes {}-{}/{}\r\n", part.first,
                     part.first + part.size - 1, file.size());
  return res;
}

/// Returns false if the connection must end. The header leaves with the first
/// step, so a file that cannot be read at all gets status 500.
waiting<bool> file_transfer::send(const outgoing_file& file, byte_range part,
                                  std::string head) {
  const auto capacity = std::min<std::uint64_t>(part.size, download_step_bytes);
  // NOLINTNEXTLINE(modernize-avoid-c-arrays): a vector would fill it first
  const auto buffer = std::make_unique_for_overwrite<char[]>(capacity);
  watch_pace([this] { return delivered_bytes(); });
  while (!head.empty() || moved_ < part.size) {
    const auto offset = part.first + moved_;
    std::span step{buffer.get(), std::min(capacity, part.size - moved_)};
    std::error_code ec;
    if (const auto cached = file.read_cached(offset, step); cached > 0)
      step = step.first(cached);
    else if (!step.empty())
      ec = co_await on_disk([&] { return file.read(offset, step); });
    if (ec)
      co_return co_await fail_download(ec, head.empty());
    if (!head.empty()) {
      counters_.add(counter::client_api_requests);
      counters_.add(counter::file_downloads,
                    std::min<std::uint64_t>(part.size, 1));
    }
    if (co_await connection_.write_all(head, {step.data(), step.size()})) {
      counters_.add(counter::file_transfers_failed);
      co_return false;
    }
    head.clear();
    moved_ += step.size();
    counters_.add(counter::file_bytes_sent, step.size());
    if (connection_.tls_) // Its write does not let other connections run.
      co_await boost::asio::post(connection_.socket_.get_executor(),
                                 boost::asio::use_awaitable);
  }
  co_return true;
}

/// After the header, only the end of the connection can report the failure.
waiting<bool> file_transfer::fail_download(std::error_code why,
                                           bool has_sent_header) {
  const auto failure = disk_failure("read", why);
  if (has_sent_header)
    counters_.add(failure.counted);
  else
    co_await reject(failure, {});
  co_return false;
}

/// Estimates what the client has received. Finished writes alone would not show
/// a slow client's progress, because the socket can buffer megabytes.
std::int64_t file_transfer::delivered_bytes() const {
  return static_cast<std::int64_t>(moved_)
         - undelivered_bytes(connection_.socket_);
}

} // namespace jindou::actors::http
