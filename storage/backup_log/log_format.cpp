#include "storage/backup_log/log_format.hpp"

#include "messages/basics/assert.hpp"
#include "messages/files/file_keys.hpp"
#include "messages/limits.hpp"
#include "storage/varint.hpp"

#include <algorithm>
#include <utility>
#include <zstd.h>

namespace jindou::storage::backup_log {

namespace {

/// Higher levels take twice the time, and save a few percent.
constexpr int compression_level = 1;

error bad_frame(const char* why) {
  return {fault::corrupt, 0, 0, std::string{"a frame "} + why};
}

void append_sized(byte_vector& out, byte_span x) {
  append_varint(out, x.size());
  out.insert(out.end(), x.begin(), x.end());
}

void write_u32(std::byte* to, std::uint32_t x) {
  for (unsigned i = 0; i < 4; ++i)
    to[i] = static_cast<std::byte>(x >> (8 * i));
}

std::uint32_t read_u32(const std::byte* from) {
  std::uint32_t res = 0;
  for (unsigned i = 0; i < 4; ++i)
    res |= std::to_integer<std::uint32_t>(from[i]) << (8 * i);
  return res;
}

byte_vector framed(const byte_vector& content) {
  byte_vector res(frame_head_bytes + ZSTD_compressBound(content.size()));
  const auto body = std::span{res}.subspan(frame_head_bytes);
  const auto size = ZSTD_compress(body.data(), body.size(), content.data(),
                                  content.size(), compression_level);
  JINDOU_ASSERT(ZSTD_isError(size) == 0);
  write_u32(res.data(), static_cast<std::uint32_t>(size));
  write_u32(res.data() + 4, record::crc32c(body.first(size)));
  res.resize(frame_head_bytes + size);
  return res;
}

/// Reads the content of a frame. After a failure, all reads return empty
/// values.
class content_reader {
public:
  explicit content_reader(byte_span body) {
    const auto size = ZSTD_getFrameContentSize(body.data(), body.size());
    if (size > frame_bytes_max) // The error codes are larger too.
      return;
    byte_vector plain(size);
    is_good_
      = ZSTD_decompress(plain.data(), size, body.data(), body.size()) == size;
    content_ = shared_bytes{std::move(plain)};
  }

  std::uint64_t number(std::uint64_t most = UINT64_MAX) {
    std::uint64_t res = 0;
    expect(is_good_ && read_varint(content_.span(), at_, res) && res <= most);
    return is_good_ ? res : 0;
  }

  /// Returns the size of a list or a text, whose items have at least one byte.
  std::size_t size() {
    const auto res = number();
    expect(res <= content_.size() - at_);
    return is_good_ ? res : 0;
  }

  group_id group() {
    return static_cast<group_id>(number(limits::slots));
  }

  shared_bytes bytes() {
    const auto n = size();
    at_ += n;
    return content_.window(at_ - n, at_);
  }

  std::string text() {
    return std::string{as_text(bytes().span())};
  }

  void expect(bool condition) {
    is_good_ = is_good_ && condition;
  }

  bool is_good() const {
    return is_good_;
  }

  bool has_ended_well() const {
    return is_good_ && at_ == content_.size();
  }

private:
  shared_bytes content_;
  std::size_t at_ = 0;
  bool is_good_ = false;
};

entry_run read_entry_run(content_reader& in, std::uint64_t batch_ms) {
  entry_run res;
  res.group = in.group();
  res.first = in.number();
  res.time_ms = batch_ms - in.number(batch_ms);
  for (auto n = in.size(); n > 0 && in.is_good(); --n) {
    auto rec = in.bytes();
    const auto head = record::read(rec.span());
    in.expect(head && head->group == res.group
              && head->index == res.first + res.records.size());
    res.records.push_back(std::move(rec));
  }
  in.expect(!res.records.empty());
  return res;
}

saved_file read_saved_file(content_reader& in) {
  saved_file res;
  res.key = in.text();
  res.bytes = in.number();
  res.crc = static_cast<std::uint32_t>(in.number(UINT32_MAX));
  in.expect(is_file_key(res.key)); // A restore makes a path of it.
  return res;
}

} // namespace

byte_vector frame_of(const segment_header& x) {
  byte_vector out;
  append_sized(out, as_bytes(x.history));
  append_varint(out, x.number);
  append_sized(out, as_bytes(x.data_uuid));
  append_varint(out, x.begun_ms);
  append_varint(out, x.after.size());
  for (const auto index : x.after)
    append_varint(out, index);
  return framed(out);
}

byte_vector frame_of(const batch& x) {
  byte_vector out;
  append_varint(out, x.time_ms);
  append_varint(out, x.runs.size());
  for (const auto& run : x.runs) {
    append_varint(out, run.group);
    append_varint(out, run.first);
    append_varint(out, x.time_ms - std::min(run.time_ms, x.time_ms));
    append_varint(out, run.records.size());
    for (const auto& rec : run.records)
      append_sized(out, rec.span());
  }
  append_varint(out, x.digests.size());
  for (const auto& state : x.digests) {
    append_varint(out, state.group);
    append_varint(out, state.index);
    append_varint(out, state.digest);
  }
  append_varint(out, x.files.size());
  for (const auto& file : x.files) {
    append_sized(out, as_bytes(file.key));
    append_varint(out, file.bytes);
    append_varint(out, file.crc);
  }
  append_varint(out, static_cast<std::uint8_t>(x.end));
  return framed(out);
}

frame_head head_of_frame(byte_span bytes) {
  return {read_u32(bytes.data()), read_u32(bytes.data() + 4)};
}

result<segment_header> decode_header(byte_span body) {
  content_reader in{body};
  segment_header res;
  res.history = in.text();
  res.number = in.number();
  res.data_uuid = in.text();
  res.begun_ms = in.number();
  res.after.resize(in.number(limits::slots + 1));
  for (auto& index : res.after)
    index = in.number();
  if (!in.has_ended_well())
    return bad_frame("is no valid header");
  return res;
}

result<batch> decode_batch(byte_span body) {
  content_reader in{body};
  batch res{.time_ms = in.number()};
  for (auto n = in.size(); n > 0 && in.is_good(); --n)
    res.runs.push_back(read_entry_run(in, res.time_ms));
  for (auto n = in.size(); n > 0 && in.is_good(); --n)
    res.digests.push_back({in.group(), in.number(), in.number()});
  for (auto n = in.size(); n > 0 && in.is_good(); --n)
    res.files.push_back(read_saved_file(in));
  res.end = static_cast<batch_end>(
    in.number(static_cast<std::uint8_t>(batch_end::gap)));
  if (!in.has_ended_well())
    return bad_frame("is no valid batch");
  return res;
}

result<void> advance(group_indexes& last, const batch& x) {
  for (const auto& run : x.runs) {
    if (run.group >= last.size() || run.first != last[run.group] + 1)
      return bad_frame("does not continue the entries before it");
    last[run.group] += run.records.size();
  }
  return {};
}

} // namespace jindou::storage::backup_log
