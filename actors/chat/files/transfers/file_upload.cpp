// How a `file_transfer` receives a file.

#include "actors/chat/files/transfers/file_transfer.hpp"

#include <algorithm>
#include <cerrno>
#include <utility>

namespace jindou::actors::http {

file_transfer::outcome file_transfer::check_length() const {
  const auto length = connection_.parser_->content_length();
  if (!length)
    return rejection{411, "length_required",
                     "an upload needs the header Content-Length, and cannot "
                     "be sent in chunks"};
  if (*length != grant_.size)
    return rejection{400, "wrong_length",
                     "Content-Length differs from the size that was announced "
                     "to /file/upload"};
  return std::nullopt;
}

waiting<bool> file_transfer::upload() {
  if (const auto problem = co_await store())
    co_return co_await reject(*problem);
  end_transfer();
  connection_.buffer_.shrink_to_fit();
  counters_.add(counter::files_stored);
  counters_.add(counter::file_bytes_received, grant_.size);
  http_answer res{200, "", {}};
  res.header_lines = header_lines("no-store");
  co_return co_await connection_.write(std::move(res),
                                       connection_.parser_->keep_alive());
}

/// After a failure, the disk has no part of the file.
waiting<file_transfer::outcome> file_transfer::store() {
  auto& files = service_.files();
  incoming_file file{files.given().folder, grant_.key};
  running_upload running{files, service_.uploads(), grant_.key, grant_.size,
                         file.draft()};
  auto problem = upload_failure(co_await on_disk([&] {
    const auto& earlier = running.replaced_draft();
    auto ec = earlier.empty() ? std::error_code{} : remove_draft(earlier);
    ec = ec ? ec : file.create();
    return ec || files.admits_reserved(grant_.size)
             ? ec
             : std::make_error_code(std::errc::no_space_on_device);
  }));
  // The draft exists before this check, so a later deletion of the key finds
  // it.
  if (!problem)
    problem = co_await check_rights();
  if (!problem)
    problem = co_await receive(file, running);
  if (!problem) {
    connection_.receiving_ = false;
    problem = co_await check_rights();
  }
  if (!problem)
    problem = upload_failure(co_await on_disk([&] { return publish(file); }));
  if (problem) {
    co_await on_disk([&] {
      file.discard();
      return std::error_code{};
    });
    co_return problem;
  }
  running.note_stored();
  files.given().status->uploaded_bytes += grant_.size;
  co_return std::nullopt;
}

std::error_code file_transfer::publish(incoming_file& file) const {
  const auto ec = file.publish();
  if (!ec)
    service_.files().given().note_stored(grant_.key);
  return ec;
}

/// After status 410, a client asks for a new key, and so learns the reason.
waiting<file_transfer::outcome> file_transfer::check_rights() {
  const auto& may_store = service_.files().given().may_store;
  const auto found
    = co_await may_store(connection_.shared_.gate, grant_.key, grant_.by);
  if (!found)
    co_return rejection{503, "unavailable", "the server cannot read its store",
                        counter::file_transfers_failed};
  co_return *found
    ? std::nullopt
    : upload_failure(std::make_error_code(std::errc::operation_canceled));
}

waiting<file_transfer::outcome>
file_transfer::receive(incoming_file& file, running_upload& running) {
  watch_pace(
    [this] { return static_cast<std::int64_t>(connection_.bytes_read()); });
  // If this write fails, so does the first read.
  if (head_.version() > 10
      && boost::beast::iequals(head_[boost::beast::http::field::expect],
                               "100-continue"))
    co_await connection_.write_all("HTTP/1.1 100 Continue\r\n\r\n", "");
  auto& buffer = connection_.buffer_;
  while (moved_ < grant_.size) {
    const auto size
      = std::min<std::uint64_t>(grant_.size - moved_, upload_step_bytes);
    if (const auto problem = co_await fill_buffer(size))
      co_return problem;
    const std::string_view step{static_cast<const char*>(buffer.data().data()),
                                size};
    const auto is_replaced = running.is_replaced();
    if (const auto ec = co_await on_disk([&] {
          return is_replaced ? file.cancellation() : file.append(step);
        }))
      co_return upload_failure(ec);
    buffer.consume(size);
    running.note_written(size);
    moved_ += size;
  }
  co_return std::nullopt;
}

waiting<file_transfer::outcome> file_transfer::fill_buffer(std::size_t bytes) {
  constexpr auto failed = counter::file_transfers_failed;
  const auto& buffer = connection_.buffer_;
  auto is_open = true;
  while (is_open && !connection_.timed_out_ && buffer.size() < bytes)
    is_open = !co_await connection_.read_some(bytes - buffer.size());
  if (connection_.timed_out_)
    co_return rejection{408, "too_slow", "the upload has stalled", failed};
  if (is_open)
    co_return std::nullopt;
  if (connection_.shared_.stopping)
    co_return rejection{503, "unavailable", "the server is stopping", failed};
  co_return rejection{400, "incomplete_upload",
                      "the connection ended before the end of the file",
                      failed};
}

file_transfer::outcome file_transfer::upload_failure(std::error_code why) {
  if (!why)
    return std::nullopt;
  if (why == std::errc::file_exists)
    return rejection{412, "file_exists", "the key already has a file"};
  if (why == std::errc::operation_canceled)
    return rejection{410, "upload_cancelled",
                     "the key is revoked, the user may no longer send the "
                     "file, or a later upload has used the same address"};
  if (why == std::errc::no_space_on_device || why.value() == EDQUOT)
    return rejection{507, files_full_code, files_full_text,
                     counter::file_uploads_full};
  return disk_failure("write", why);
}

} // namespace jindou::actors::http
