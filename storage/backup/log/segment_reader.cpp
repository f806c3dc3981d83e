#include "storage/backup/log/segment_reader.hpp"

#include "messages/basics/try.hpp"

#include <algorithm>
#include <utility>
#include <zstd.h>

namespace jindou::storage::backup_log {

namespace {

bool is_all_zeros(byte_span bytes) {
  return std::ranges::all_of(bytes, [](auto x) { return x == std::byte{0}; });
}

/// True if the frame is whole, but its head has a size that is too large. That
/// would look like a torn end, and hide the frames after it.
bool has_other_size(const frame_head& head, byte_span body) {
  std::size_t size = 0;
  // The body has one frame of zstd, or two.
  for (auto i = 0; i < 2; ++i) {
    const auto rest = body.subspan(size);
    const auto next = ZSTD_findFrameCompressedSize(rest.data(), rest.size());
    if (next > rest.size())
      return false;
    size += next;
    if (size < head.body_bytes && record::crc32c(body.first(size)) == head.crc)
      return true;
  }
  return false;
}

/// The bytes of `segment_magic` before its version.
constexpr auto magic_of_any_version
  = segment_magic.substr(0, segment_magic.size() - 2);

} // namespace

segment_reader::segment_reader(std::string path, plain_file file)
    : path_(std::move(path)), file_(std::move(file)) {
  // nop
}

result<segment_reader> segment_reader::open(const std::string& path) {
  TRY(file, plain_file::open(path, plain_file::mode::read));
  segment_reader res{path, std::move(file)};
  const auto unfinished
    = res.in_segment({fault::not_found, 0, 0, "the header is incomplete"});
  TRY(magic, res.read_up_to(segment_magic.size()));
  if (magic.size() < segment_magic.size() || is_all_zeros(magic))
    return unfinished;
  if (as_text(magic) != segment_magic)
    return res.in_segment(
      as_text(magic).starts_with(magic_of_any_version)
        ? error{fault::newer_schema, 0, 0, "a later release has written it"}
        : error{fault::corrupt, 0, 0, "it is no segment of a backup log"});
  TRY(body, res.next_body());
  if (!body)
    return unfinished;
  auto header = decode_header(*body);
  if (!header)
    return res.in_segment(header.error());
  res.header_ = *std::move(header);
  res.last_ = res.header_.after;
  return res;
}

result<std::optional<batch>> segment_reader::next() {
  TRY(body, next_body());
  if (!body)
    return std::optional<batch>{};
  auto res = decode_batch(*body);
  if (!res)
    return in_segment(res.error());
  if (const auto done = advance(last_, *res); !done)
    return in_segment(done.error());
  return std::optional{*std::move(res)};
}

/// After a power failure, the end of a file can be missing or consist of zeros.
result<std::optional<byte_vector>> segment_reader::next_body() {
  const std::optional<byte_vector> at_end;
  TRY(first, read_up_to(frame_head_bytes));
  if (first.size() < frame_head_bytes)
    return at_end;
  const auto head = head_of_frame(first);
  const auto wrong
    = in_segment({fault::corrupt, 0, 0, "a frame has a wrong checksum"});
  if (head.body_bytes > frame_bytes_max)
    return wrong;
  TRY(body, read_up_to(head.body_bytes));
  if (has_other_size(head, body))
    return wrong;
  if (body.size() < head.body_bytes)
    return at_end;
  if (!body.empty() && record::crc32c(body) == head.crc) {
    whole_bytes_ += frame_head_bytes + body.size();
    return std::optional{std::move(body)};
  }
  TRY(is_last, has_only_zeros_left());
  if (is_last && (body.empty() || body.back() == std::byte{0}))
    return at_end;
  return wrong;
}

result<byte_vector> segment_reader::read_up_to(std::size_t bytes) {
  byte_vector res(bytes);
  TRY(n, file_.read(res));
  res.resize(n);
  return res;
}

result<bool> segment_reader::has_only_zeros_left() {
  for (;;) {
    TRY(some, read_up_to(64 << 10));
    if (some.empty() || !is_all_zeros(some))
      return some.empty();
  }
}

error segment_reader::in_segment(error x) const {
  x.context = path_ + ": " + x.context;
  return x;
}

} // namespace jindou::storage::backup_log
