#pragma once

#include "actors/chat/files/transfers/byte_range.hpp"
#include "actors/chat/files/transfers/file_folder.hpp"
#include "actors/chat/files/transfers/transfer_address.hpp"
#include "actors/chat/files/transfers/transfer_service.hpp"
#include "actors/http/server/http_connection.hpp"
#include "messages/metrics/counter.hpp"

#include <cstddef>
#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <system_error>

namespace jindou::actors::http {

/// Serves one request below `/files/` on its connection, from the end of the
/// request's header. It never has more than one step of the file in memory.
class file_transfer {
public:
  /// Shape: the listener of `connection` has a `transfer_service`.
  explicit file_transfer(http_connection& connection);
  ~file_transfer();

  file_transfer(const file_transfer&) = delete;
  file_transfer& operator=(const file_transfer&) = delete;

  /// Returns false if the connection must end.
  waiting<bool> run(std::string_view key, std::string_view query);

private:
  /// Why a request has failed. The texts are literals that need no escapes.
  struct rejection {
    unsigned status = 0;
    std::string_view code;
    std::string_view text;
    counter counted = counter::file_transfers_rejected;
  };

  using outcome = std::optional<rejection>;

  /// An upload uses the buffer of the connection, which has this size.
  static constexpr std::size_t upload_step_bytes = 64 << 10;

  /// Each step costs system calls, and most previews fit into one of this size.
  static constexpr std::size_t download_step_bytes = 128 << 10;

  // -- both directions --------------------------------------------------------
  outcome check_address(std::string_view key, std::string_view query);
  outcome take_place();
  void end_transfer();
  void watch_pace(std::function<std::int64_t()> position);
  waiting<std::error_code> on_disk(std::function<std::error_code()> work);
  rejection disk_failure(std::string_view action, std::error_code why);
  std::string header_lines(std::string_view cache_control) const;
  bool can_keep_alive() const;
  waiting<bool> answer_preflight();
  waiting<bool> reject(rejection why, std::string more_lines = {});

  // -- uploads ----------------------------------------------------------------
  waiting<bool> upload();
  outcome check_length() const;
  waiting<outcome> store();
  std::error_code publish(incoming_file& file) const;
  waiting<outcome> check_rights();
  waiting<outcome> receive(incoming_file& file, running_upload& running);
  waiting<outcome> fill_buffer(std::size_t bytes);
  outcome upload_failure(std::error_code why);

  // -- downloads --------------------------------------------------------------
  waiting<bool> download();
  http_answer describe(const outgoing_file& file, const byte_range& part) const;
  waiting<bool> send(const outgoing_file& file, byte_range part,
                     std::string head);
  waiting<bool> fail_download(std::error_code why, bool has_sent_header);
  std::int64_t delivered_bytes() const;

  http_connection& connection_;
  transfer_service& service_;
  const boost::beast::http::request_header<>& head_;
  metrics& counters_;
  transfer_grant grant_;
  transfer_places::holder holder_;
  bool has_place_ = false;
  bool waits_for_disk_ = false;
  /// The bytes of the file that were written to the disk or to the socket.
  std::uint64_t moved_ = 0;
};

} // namespace jindou::actors::http
