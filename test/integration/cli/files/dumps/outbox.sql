--
-- PostgreSQL database dump
--

\restrict iD54BWecnhgdA8tJhXFZ5tumRpoNlJ09tB2W6I4sYueAs0mWNrTxoZeqVeVRj8M

-- Dumped from database version 18.6
-- Dumped by pg_dump version 18.6

SET statement_timeout = 0;
SET lock_timeout = 0;
SET idle_in_transaction_session_timeout = 0;
SET transaction_timeout = 0;
SET client_encoding = 'UTF8';
SET standard_conforming_strings = on;
SELECT pg_catalog.set_config('search_path', '', false);
SET check_function_bodies = false;
SET xmloption = content;
SET client_min_messages = warning;
SET row_security = off;

--
-- Name: extensions; Type: SCHEMA; Schema: -; Owner: postgres
--

CREATE SCHEMA extensions;


ALTER SCHEMA extensions OWNER TO postgres;

--
-- Name: outbox; Type: SCHEMA; Schema: -; Owner: postgres
--

CREATE SCHEMA outbox;


ALTER SCHEMA outbox OWNER TO postgres;

--
-- Name: SCHEMA outbox; Type: COMMENT; Schema: -; Owner: postgres
--

COMMENT ON SCHEMA outbox IS 'Owned by the outbox library';


--
-- Name: hstore; Type: EXTENSION; Schema: -; Owner: -
--

CREATE EXTENSION IF NOT EXISTS hstore WITH SCHEMA extensions;


--
-- Name: EXTENSION hstore; Type: COMMENT; Schema: -; Owner: 
--

COMMENT ON EXTENSION hstore IS 'data type for storing sets of (key, value) pairs';


--
-- Name: ltree; Type: EXTENSION; Schema: -; Owner: -
--

CREATE EXTENSION IF NOT EXISTS ltree WITH SCHEMA extensions;


--
-- Name: EXTENSION ltree; Type: COMMENT; Schema: -; Owner: 
--

COMMENT ON EXTENSION ltree IS 'data type for hierarchical tree-like structures';


--
-- Name: topic; Type: DOMAIN; Schema: outbox; Owner: postgres
--

CREATE DOMAIN outbox.topic AS text
	CONSTRAINT topic_check CHECK ((VALUE <> ''::text));


ALTER DOMAIN outbox.topic OWNER TO postgres;

--
-- Name: emit(); Type: FUNCTION; Schema: outbox; Owner: postgres
--

CREATE FUNCTION outbox.emit() RETURNS trigger
    LANGUAGE plpgsql
    SET search_path TO 'outbox', 'public'
    AS $_$
BEGIN
  EXECUTE 'INSERT INTO outbox.messages (topic, headers) VALUES ($1, $2)'
    USING 'outbox.messages', extensions.hstore('payment', NEW.id::text);
  RETURN NEW;
END $_$;


ALTER FUNCTION outbox.emit() OWNER TO postgres;

SET default_tablespace = '';

SET default_table_access_method = heap;

--
-- Name: messages; Type: TABLE; Schema: outbox; Owner: postgres
--

CREATE TABLE outbox.messages (
    id bigint NOT NULL,
    event_id uuid DEFAULT gen_random_uuid() NOT NULL,
    topic outbox.topic NOT NULL,
    headers extensions.hstore,
    sent_at timestamp with time zone
);

ALTER TABLE ONLY outbox.messages REPLICA IDENTITY FULL;


ALTER TABLE outbox.messages OWNER TO postgres;

--
-- Name: messages_id_seq; Type: SEQUENCE; Schema: outbox; Owner: postgres
--

ALTER TABLE outbox.messages ALTER COLUMN id ADD GENERATED ALWAYS AS IDENTITY (
    SEQUENCE NAME outbox.messages_id_seq
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1
);


--
-- Name: pending; Type: VIEW; Schema: outbox; Owner: postgres
--

CREATE VIEW outbox.pending AS
 SELECT id,
    topic,
    (headers OPERATOR(extensions.->) 'payment'::text) AS payment
   FROM outbox.messages outbox
  WHERE (sent_at IS NULL);


ALTER VIEW outbox.pending OWNER TO postgres;

--
-- Name: routes; Type: TABLE; Schema: outbox; Owner: postgres
--

CREATE TABLE outbox.routes (
    path extensions.ltree NOT NULL,
    "position" integer NOT NULL
);


ALTER TABLE outbox.routes OWNER TO postgres;

--
-- Name: routes_position_seq; Type: SEQUENCE; Schema: outbox; Owner: postgres
--

CREATE SEQUENCE outbox.routes_position_seq
    AS integer
    START WITH 1
    INCREMENT BY 1
    NO MINVALUE
    NO MAXVALUE
    CACHE 1;


ALTER SEQUENCE outbox.routes_position_seq OWNER TO postgres;

--
-- Name: routes_position_seq; Type: SEQUENCE OWNED BY; Schema: outbox; Owner: postgres
--

ALTER SEQUENCE outbox.routes_position_seq OWNED BY outbox.routes."position";


--
-- Name: payments; Type: TABLE; Schema: public; Owner: postgres
--

CREATE TABLE public.payments (
    id integer NOT NULL
);


ALTER TABLE public.payments OWNER TO postgres;

--
-- Name: routes position; Type: DEFAULT; Schema: outbox; Owner: postgres
--

ALTER TABLE ONLY outbox.routes ALTER COLUMN "position" SET DEFAULT nextval('outbox.routes_position_seq'::regclass);


--
-- Name: messages messages_pkey; Type: CONSTRAINT; Schema: outbox; Owner: postgres
--

ALTER TABLE ONLY outbox.messages
    ADD CONSTRAINT messages_pkey PRIMARY KEY (id);


--
-- Name: routes routes_pkey; Type: CONSTRAINT; Schema: outbox; Owner: postgres
--

ALTER TABLE ONLY outbox.routes
    ADD CONSTRAINT routes_pkey PRIMARY KEY (path);


--
-- Name: payments payments_pkey; Type: CONSTRAINT; Schema: public; Owner: postgres
--

ALTER TABLE ONLY public.payments
    ADD CONSTRAINT payments_pkey PRIMARY KEY (id);


--
-- Name: payments emit; Type: TRIGGER; Schema: public; Owner: postgres
--

CREATE TRIGGER emit AFTER INSERT ON public.payments FOR EACH ROW EXECUTE FUNCTION outbox.emit();


--
-- Name: outbox_cdc; Type: PUBLICATION; Schema: -; Owner: postgres
--

CREATE PUBLICATION outbox_cdc WITH (publish = 'insert');


ALTER PUBLICATION outbox_cdc OWNER TO postgres;

--
-- Name: outbox_cdc messages; Type: PUBLICATION TABLE; Schema: outbox; Owner: postgres
--

ALTER PUBLICATION outbox_cdc ADD TABLE ONLY outbox.messages;


--
-- Name: SCHEMA outbox; Type: ACL; Schema: -; Owner: postgres
--

GRANT USAGE ON SCHEMA outbox TO app;


--
-- PostgreSQL database dump complete
--

\unrestrict iD54BWecnhgdA8tJhXFZ5tumRpoNlJ09tB2W6I4sYueAs0mWNrTxoZeqVeVRj8M

